/** metallb.io/v1beta1 MetalLB: what the operator installs. */
import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import { type Condition, conditions } from './configuration-state.ts'
import type { Toleration } from './kubernetes/workload.ts'
import { crdVersion, defineCrd, flag, list, record, type Schema, text, texts } from './schema.ts'

export const BGP_BACKENDS = ['native', 'frr', 'frr-k8s', 'frr-k8s-external'] as const
export type BgpBackend = (typeof BGP_BACKENDS)[number]

/** How the Pods of one workload run. */
export interface PodSettings {
  priorityClassName?: string
  runtimeClassName?: string
  affinity?: object
  annotations?: Record<string, string>
  /** Of the main container. */
  resources?: object
}

export interface MetalLBSpec {
  allowDowngrade?: boolean
  logLevel?: string
  bgpBackend?: BgpBackend
  loadBalancerClass?: string
  imagePullSecrets?: { name: string }[]
  highAvailability?: boolean
  fastEndpointRemoval?: boolean
  endpointRemovalDelay?: string
  removeBackendEndpoints?: boolean
  avoidDeadNodes?: boolean
  ping?: boolean
  keepConnections?: boolean
  noFailBack?: boolean
  returnPath?: boolean
  nodeSelector?: Record<string, string>
  speakerTolerations?: Toleration[]
  speakerConfig?: PodSettings
  speakerGratuitousARPInterval?: string
  controllerNodeSelector?: Record<string, string>
  controllerTolerations?: Toleration[]
  controllerConfig?: PodSettings
  nodeAgentResources?: object
  frrk8sConfig?: { alwaysBlock?: string[]; namespace?: string; secretPassthrough?: boolean }
}

export interface MetalLBResource extends KubeObject {
  spec?: MetalLBSpec
  status?: { conditions?: Condition[] }
}

/** The operator ignores resources with other names. */
export const METALLB_NAME = 'metallb'

export const metalLBs: ResourceType<MetalLBResource> = {
  group: 'metallb.io',
  version: 'v1beta1',
  kind: 'MetalLB',
  plural: 'metallbs',
  namespaced: true,
}

const TEXT: Schema = { type: 'string' }
const labels = (description: string): Schema => ({ type: 'object', additionalProperties: TEXT, description })
/** A field whose content the API server checks in the Pods. */
const open = (description: string): Schema => ({
  type: 'object',
  description,
  'x-kubernetes-preserve-unknown-fields': true,
})

const toleration = record(
  {
    key: text('Key of the taint; empty for every key, with the operator Exists.'),
    operator: text('Equal (the default) or Exists.'),
    value: text('Value of the taint, with the operator Equal.'),
    effect: text('NoSchedule, PreferNoSchedule or NoExecute; empty for every effect.'),
    tolerationSeconds: {
      type: 'integer',
      format: 'int64',
      description: 'How long the Pod stays on a node with this taint; only with the effect NoExecute.',
    },
  },
  'A taint of nodes that the Pods tolerate.',
)

const podSettings = (workload: string): Schema =>
  record(
    {
      affinity: open('Affinity of the Pods, in place of the default one.'),
      annotations: labels('Further annotations of the Pods.'),
      priorityClassName: text('PriorityClass of the Pods.'),
      resources: open(`Requests and limits of the container ${workload}.`),
      runtimeClassName: text('RuntimeClass of the Pods.'),
    },
    `How the Pods of the ${workload} run.`,
  )

const frrk8sConfig = record(
  {
    alwaysBlock: texts('CIDRs that frr-k8s never accepts from neighbors.'),
    namespace: text('The namespace of a frr-k8s that runs already, with the backend frr-k8s-external.'),
    secretPassthrough: flag('Name the Secret of a peer to an external frr-k8s, instead of copying its password.'),
  },
  'Settings of frr-k8s.',
)

const pullSecret: Schema = {
  ...record({ name: text("Name of a Secret in MetalLB's namespace.") }, 'The login for a registry.'),
  required: ['name'],
}

const spec = record(
  {
    allowDowngrade: flag('Replace a newer release even if that downgrades frr-k8s or drops fields of stored objects.'),
    bgpBackend: text("Which component runs BGP. Empty: the operator's default.", { enum: [...BGP_BACKENDS] }),
    controllerConfig: podSettings('controller'),
    controllerNodeSelector: labels('Labels of the nodes that may run the controller.'),
    controllerTolerations: list(toleration, 'Taints that the controller tolerates.'),
    highAvailability: flag(
      'Turn on keepConnections, noFailBack, avoidDeadNodes, fastEndpointRemoval and removeBackendEndpoints, ' +
        'except those that are set to false.',
    ),
    fastEndpointRemoval: flag('Mark the Pods behind load balancers as not ready as soon as their node is dead.'),
    endpointRemovalDelay: text(
      'A node that is back within this time keeps its endpoints and its UDP flows. ' +
        'Empty: 4s with high availability, and otherwise 0s.',
      { pattern: '^([0-9]{1,6}(ms|s))?$' },
    ),
    removeBackendEndpoints: flag(
      'Extend fastEndpointRemoval to the back ends of Ingresses, Gateway API routes and IngressRoutes.',
    ),
    noFailBack: flag('A node keeps its layer 2 addresses when an equally good node returns or joins.'),
    keepConnections: flag('Keep TCP connections open when their address moves. Adds a DaemonSet with NET_ADMIN.'),
    returnPath: flag('Send replies to the router that the request came from. Uses the same DaemonSet.'),
    avoidDeadNodes: flag('Send no new connection to the Pods of a dead node. Uses the same DaemonSet.'),
    ping: flag('Load balancer addresses answer ping, and refuse unused ports. Uses the same DaemonSet.'),
    frrk8sConfig,
    image: text('Not used. The operator knows the images.'),
    imagePullSecrets: list(pullSecret, 'Secrets with which all Pods that the operator installs pull their images.'),
    loadBalancerClass: text('Handle only Services of this load balancer class; empty: only Services without one.', {
      pattern: '^([a-z0-9A-Z]([-a-z0-9A-Z_./]*[a-z0-9A-Z])?)?$',
    }),
    logLevel: text('How much all components log; default info.', {
      enum: ['all', 'debug', 'info', 'warn', 'error', 'none'],
    }),
    nodeAgentResources: open('Requests and limits of the node agent.'),
    nodeSelector: labels('Labels of the nodes that run a speaker.'),
    speakerConfig: podSettings('speaker'),
    speakerGratuitousARPInterval: text('How often gratuitous ARP and NDP are repeated, such as 30s; default never.', {
      pattern: '^(0|([0-9]+([.][0-9]+)?(ns|us|ms|s|m|h))*)$',
    }),
    speakerTolerations: list(toleration, 'Taints that the speakers tolerate, besides those of control plane nodes.'),
  },
  'What to install.',
)

export const metalLBCrd = defineCrd(metalLBs, [
  crdVersion('v1beta1', true, {
    description: 'An installation of MetalLB. Its name must be metallb.',
    properties: {
      spec,
      status: record(
        { conditions: conditions('Available, Upgradeable, Progressing and Degraded.') },
        'State of the installation.',
      ),
    },
    columns: [
      { name: 'Available', type: 'string', jsonPath: '.status.conditions[?(@.type=="Available")].status' },
      { name: 'Degraded', type: 'string', jsonPath: '.status.conditions[?(@.type=="Degraded")].status' },
      { name: 'Progressing', type: 'string', jsonPath: '.status.conditions[?(@.type=="Progressing")].status' },
      { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
    ],
  }),
])
