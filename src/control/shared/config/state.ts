/** Writes the ConfigurationState object of a component. */
import {
  type Condition,
  type ConfigurationStateResource,
  configurationStates,
  MAX_CONDITION_MESSAGE,
} from '../../../api/index.ts'
import { labelValue, shortenName } from '../../../core/kubernetes/labels.ts'
import { apiVersionOf, type ObjectMeta, type OwnerReference } from '../../../core/kubernetes/object.ts'
import { formatTimestamp } from '../../../core/kubernetes/timestamp.ts'
import { type Clock, type Informer, type KubeApi, KubeError, type Logger } from '../../../ports/index.ts'

/** The result of the last attempt to load the configuration. */
export type LoadResult =
  | { kind: 'valid' }
  /** The configuration is wrong. */
  | { kind: 'invalid'; message: string }
  /** The speaker's node has no Node object. */
  | { kind: 'nodeMissing'; message: string }

export interface StateOptions {
  readonly kube: KubeApi
  readonly states: Informer<ConfigurationStateResource>
  readonly clock: Clock
  readonly log: Logger
  readonly namespace: string
  /** The node of a speaker. Absent in the controller. */
  readonly node?: string
  /** This process's Pod. The object is deleted with it. Absent outside a cluster. */
  readonly pod?: { readonly name: string; readonly uid: string }
  /** Annotations that tell other components about this one. An undefined one is removed. */
  readonly annotations?: () => Readonly<Record<string, string | undefined>>
}

/** The longest name an object can have. */
const MAX_NAME = 253

const TYPE_LABEL = 'metallb.io/component-type'
const NODE_LABEL = 'metallb.io/node-name'

/** The object of the speaker on the node; without a node, that of the controllers. */
export function stateOf(namespace: string, node?: string): { namespace: string; name: string } {
  return { namespace, name: node === undefined ? 'controller' : shortenName(`speaker-${node}`, MAX_NAME) }
}

export function isSpeakerState({ metadata }: ConfigurationStateResource): boolean {
  return metadata.labels?.[TYPE_LABEL] === 'speaker'
}

/** The node of a speaker's object, for messages: a long name is shortened. */
export function nodeOfState({ metadata }: ConfigurationStateResource): string {
  return metadata.labels?.[NODE_LABEL] ?? metadata.name
}

/** Whether the speaker reports that its node has no Node object. */
export function lacksNodeObject(state: ConfigurationStateResource | undefined): boolean {
  return state?.status?.conditions?.some(({ reason }) => reason === OUTCOMES.nodeMissing.reason) ?? false
}

type Status = NonNullable<ConfigurationStateResource['status']>

/** Writes the last result to the object, and corrects changes by others. */
export class StateReporter {
  readonly #options: StateOptions
  /** Upstream's name: the field manager of the status, and the beginning of the condition's type. */
  readonly #reconciler: string
  #verdict: LoadResult | undefined

  constructor(options: StateOptions) {
    this.#options = options
    this.#reconciler = options.node === undefined ? 'poolReconciler' : 'configReconciler'
  }

  get object(): { namespace: string; name: string } {
    return stateOf(this.#options.namespace, this.#options.node)
  }

  /** Stores the result. `reconcile` writes it. */
  report(verdict: LoadResult): void {
    this.#verdict = verdict
  }

  /** Writes the differences. Returns `retry` if there was a conflicting write or the API did not answer. */
  async reconcile(): Promise<'done' | 'retry'> {
    const { states, log } = this.#options
    try {
      const present = states.get(this.object) ?? (await this.#create())
      await this.#correctMetadata(present)
      await this.#correctStatus(present)
      log.recovered({ message: 'failed to report condition' })
      return 'done'
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      const raced = error.code === 'CONFLICT' || error.code === 'ALREADY_EXISTS'
      if (!raced) log.error({ error: error.message, message: 'failed to report condition' })
      return 'retry'
    }
  }

  async #create(): Promise<ConfigurationStateResource> {
    const { kube, pod } = this.#options
    const common = { ...this.object, labels: this.#labels(), annotations: this.#annotations() }
    const metadata = { ...common, ...(pod ? { ownerReferences: [ownerOf(pod)] } : {}) }
    const created = await kube.create(configurationStates, { metadata })
    this.#logged('created')
    return created
  }

  /** References to old Pods stay until Kubernetes removes them. */
  async #correctMetadata({ metadata }: ConfigurationStateResource): Promise<void> {
    const { kube, pod } = this.#options
    const owners = metadata.ownerReferences ?? []
    const owned = pod === undefined || owners.some(({ uid }) => uid === pod.uid)
    const labels = this.#labels()
    const annotations = this.#options.annotations?.() ?? {}
    const annotated = Object.entries(annotations).every(([name, text]) => metadata.annotations?.[name] === text)
    if (owned && annotated && sameFields(metadata.labels ?? {}, labels)) return
    const body: Partial<ObjectMeta> = {
      labels: { ...absent(metadata.labels ?? {}), ...labels },
      annotations: { ...absent(annotations), ...this.#annotations() },
      ...(owned ? {} : { ownerReferences: [...owners, ownerOf(pod)] }),
    }
    await kube.patch(configurationStates, this.object, { type: 'merge', body: { metadata: body } })
    this.#logged('updated')
  }

  /** Server-side apply merges conditions by type, so those of others stay. */
  async #correctStatus({ status = {} }: ConfigurationStateResource): Promise<void> {
    const before = status.conditions?.find(({ type }) => type === this.#conditionType)
    const desired = this.#status(before)
    if (isSameStatus(status, before, desired)) return
    const { kind } = configurationStates
    const body = { apiVersion: apiVersionOf(configurationStates), kind, metadata: this.object, status: desired }
    const patch = { type: 'apply', body, fieldManager: this.#reconciler, force: true } as const
    await this.#options.kube.patch(configurationStates, this.object, patch, 'status')
    this.#logged('updatedStatus')
  }

  get #conditionType(): string {
    return `${this.#reconciler}Valid`
  }

  /**
   * Before the first result, the condition of the previous process becomes Unknown. Leaving it out would not remove it
   * where another field manager owns a part of it.
   */
  #status(before: Condition | undefined): Required<Status> {
    const verdict = this.#verdict
    const { result, status, reason } = OUTCOMES[verdict?.kind ?? 'pending']
    if (verdict === undefined && before === undefined) return { result, errorSummary: '', conditions: [] }
    const message = verdict === undefined || verdict.kind === 'valid' ? '' : truncate(verdict.message)
    const now = formatTimestamp(this.#options.clock.now())
    const lastTransitionTime = before?.status === status ? before.lastTransitionTime : now
    const condition = { type: this.#conditionType, status, reason, message, lastTransitionTime }
    return { result, errorSummary: message, conditions: [condition] }
  }

  #labels(): Record<string, string> {
    const { node } = this.#options
    if (node === undefined) return { [TYPE_LABEL]: 'controller' }
    return { [TYPE_LABEL]: 'speaker', [NODE_LABEL]: labelValue(node) }
  }

  #annotations(): Record<string, string> {
    const entries = Object.entries(this.#options.annotations?.() ?? {})
    return Object.fromEntries(entries.filter((entry): entry is [string, string] => entry[1] !== undefined))
  }

  #logged(what: string): void {
    const { namespace, name } = this.object
    this.#options.log.info({
      controller: 'ConfigurationStateReconciler',
      event: `ConfigurationState ${what}`,
      object: `${namespace}/${name}`,
    })
  }
}

/** The result of the object, and status and reason of its condition. */
const OUTCOMES = {
  pending: { result: 'Unknown', status: 'Unknown', reason: 'NotLoadedYet' },
  valid: { result: 'Valid', status: 'True', reason: 'Reconciled' },
  invalid: { result: 'Invalid', status: 'False', reason: 'ConfigurationError' },
  nodeMissing: { result: 'Unknown', status: 'False', reason: 'InfraError' },
} as const

function ownerOf({ name, uid }: { name: string; uid: string }): OwnerReference {
  return { apiVersion: 'v1', kind: 'Pod', name, uid }
}

/** `own` is our condition in `present`. Those of others do not count. */
function isSameStatus(present: Status, own: Condition | undefined, desired: Required<Status>): boolean {
  const [wanted] = desired.conditions
  return (
    present.result === desired.result &&
    (present.errorSummary ?? '') === desired.errorSummary &&
    own?.status === wanted?.status &&
    own?.reason === wanted?.reason &&
    own?.message === wanted?.message
  )
}

function sameFields(a: Readonly<Record<string, string>>, b: Readonly<Record<string, string>>): boolean {
  const names = Object.keys(a)
  return names.length === Object.keys(b).length && names.every(name => a[name] === b[name])
}

/** Removes these labels or annotations in a merge patch (RFC 7396). */
function absent(fields: object): Record<string, string> {
  return Object.fromEntries(Object.keys(fields).map(name => [name, null])) as unknown as Record<string, string>
}

function truncate(message: string): string {
  return message.length <= MAX_CONDITION_MESSAGE ? message : `${message.slice(0, MAX_CONDITION_MESSAGE - 3)}...`
}
