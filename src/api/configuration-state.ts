/** metallb.io/v1beta1 ConfigurationState: whether one component could apply the configuration. */
import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import { crdVersion, defineCrd, list, record, type Schema, text } from './schema.ts'

/** meta/v1 Condition. */
export interface Condition {
  type: string
  status: 'True' | 'False' | 'Unknown'
  reason: string
  message: string
  /** RFC 3339. */
  lastTransitionTime: string
}

export interface ConfigurationStateResource extends KubeObject {
  status?: {
    result?: 'Valid' | 'Invalid' | 'Unknown'
    errorSummary?: string
    conditions?: Condition[]
  }
}

/**
 * Annotation: SHA-256 fingerprint of the certificate with which the component serves its metrics, as OpenSSL prints it.
 */
export const CERTIFICATE_ANNOTATION = 'metallb.io/certificate-sha256'

/** Followed by the UID of a Pod: the same for one of several controllers, which have one object together. */
export const POD_CERTIFICATE_PREFIX = 'certificate-sha256.metallb.io/'

/** Annotation of the controller's object: `true` asks the speakers to report unreachable nodes. */
export const FAST_ENDPOINT_REMOVAL_ANNOTATION = 'metallb.io/fast-endpoint-removal'

/** Annotation of the controller's object: a node that is back within so many milliseconds has only paused. */
export const ENDPOINT_REMOVAL_DELAY_ANNOTATION = 'metallb.io/endpoint-removal-delay-ms'

export function removalDelayMsOf({ metadata }: ConfigurationStateResource): number {
  return Number(metadata.annotations?.[ENDPOINT_REMOVAL_DELAY_ANNOTATION]) || 0
}

/** Annotation of the controller's object: a random text, which speakers repeat to show that their reports are fresh. */
export const REPORT_REQUEST_ANNOTATION = 'metallb.io/report-request'

/** Annotation of a speaker's object: the nodes from which it gets no heartbeat and no answer. */
export const UNREACHABLE_NODES_ANNOTATION = 'metallb.io/unreachable-nodes'

/** Annotation of a speaker's object while the speaker is isolated or held. */
export const SPEAKER_STATE_ANNOTATION = 'metallb.io/speaker-state'

/** Annotation of a speaker's object with the name of the CNI, if that is known to replace kube-proxy on its node. */
export const PROXY_REPLACEMENT_ANNOTATION = 'metallb.io/kube-proxy-replacement'

export const configurationStates: ResourceType<ConfigurationStateResource> = {
  group: 'metallb.io',
  version: 'v1beta1',
  kind: 'ConfigurationState',
  plural: 'configurationstates',
  namespaced: true,
}

/** The API's limit for the message of a condition. */
export const MAX_CONDITION_MESSAGE = 32768

/** meta/v1 Condition. */
const condition = record(
  {
    lastTransitionTime: text('When the status changed last.', { format: 'date-time' }),
    message: text('What is wrong; empty when nothing is.', { maxLength: MAX_CONDITION_MESSAGE }),
    observedGeneration: {
      type: 'integer',
      format: 'int64',
      minimum: 0,
      description: 'Generation the condition is about; not set.',
    },
    reason: text('Why, in one word.', {
      minLength: 1,
      maxLength: 1024,
      pattern: '^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$',
    }),
    status: text('True, False or Unknown.', { enum: ['True', 'False', 'Unknown'] }),
    type: text('What the condition is about.', {
      maxLength: 316,
      pattern:
        '^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?' +
        '(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$',
    }),
  },
  'One aspect of the state.',
  { required: ['lastTransitionTime', 'message', 'reason', 'status', 'type'] },
)

/** A list of conditions, one of each type. */
export const conditions = (description: string): Schema =>
  list(condition, description, { 'x-kubernetes-list-type': 'map', 'x-kubernetes-list-map-keys': ['type'] })

const status = record(
  {
    conditions: conditions('One entry for each reconciler.'),
    errorSummary: text('What is wrong; empty when the configuration is valid.'),
    result: text('Whether the configuration is valid.', { enum: ['Valid', 'Invalid', 'Unknown'] }),
  },
  'Result of reading the configuration.',
)

export const configurationStateCrd = defineCrd(configurationStates, [
  crdVersion('v1beta1', true, {
    description: 'The state of the configuration as one component sees it.',
    properties: { status },
    columns: [
      { name: 'Result', type: 'string', jsonPath: '.status.result' },
      { name: 'ErrorSummary', type: 'string', jsonPath: '.status.errorSummary' },
      { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
    ],
  }),
])
