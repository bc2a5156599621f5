/**
 * Takes a node over from frr-k8s mode. It removes the FRRConfiguration that the last speaker left behind, and waits
 * until frr-k8s has ended its sessions.
 */
import { type BGPSessionStateResource, bgpSessionStates, frrConfigurations } from '../../../api/index.ts'
import type { Peer } from '../../../core/config/index.ts'
import { labelValue } from '../../../core/kubernetes/labels.ts'
import { type Clock, type KubeApi, KubeError, type Logger, type Task, type Timer } from '../../../ports/index.ts'
import { REFRESH_MS, requestRefresh } from './daemon.ts'
import { isSessionWith } from './reports.ts'
import { configurationName } from './sessions.ts'

export interface FormerOptions {
  readonly node: string
  /** Where frr-k8s reads its configurations. */
  readonly frrNamespace: string
  readonly kube: KubeApi
  readonly clock: Clock
  readonly log: Logger
}

const RETRY_MS = 5000
/** Another FRRConfiguration may keep the session. frr-k8s reports by itself 30 s after a reload at the latest. */
const RELEASE_MS = 45_000

export class FormerConfiguration implements Task {
  readonly name = 'former FRRConfiguration'
  readonly #options: FormerOptions
  #timer: Timer | undefined
  #stopped = false
  #wasFound: Promise<boolean> | undefined
  #leftBfdUnused = false

  constructor(options: FormerOptions) {
    this.#options = options
  }

  start(): void {
    this.#wasFound = this.#remove()
  }

  stop(): void {
    this.#stopped = true
    this.#timer?.cancel()
  }

  /** Whether frr-k8s had this node until now, and has no BFD session left. Its bfdd holds the ports all the same. */
  get leftBfdUnused(): boolean {
    return this.#leftBfdUnused
  }

  /**
   * Resolves when frr-k8s has no session with these peers any more. A router takes one session for each address: it
   * would refuse ours, or end it together with the old one.
   */
  async whenReleased(peers: readonly Peer[]): Promise<void> {
    if (!(await this.#wasFound)) return
    const { clock, log } = this.#options
    const deadline = clock.monotonic() + RELEASE_MS
    for (;;) {
      const sessions = await this.#sessions()
      const held = sessions.find(state => peers.some(peer => isSessionWith(state, peer)))
      this.#leftBfdUnused = sessions.every(({ status }) => !status?.bfdStatus || status.bfdStatus === 'N/A')
      if (held === undefined) return
      if (clock.monotonic() >= deadline)
        return log.warn({ op: 'frr-k8s', peer: held.status?.peer, msg: 'frr-k8s keeps its session with this peer' })
      requestRefresh(held, this.#options)
      await new Promise<void>(resolve => {
        if (!this.#stopped) this.#timer = clock.after(REFRESH_MS, resolve)
      })
    }
  }

  /** None if they cannot be read. */
  async #sessions(): Promise<BGPSessionStateResource[]> {
    const { node, frrNamespace: namespace, kube, log } = this.#options
    const labelSelector = `frrk8s.metallb.io/node=${labelValue(node)}`
    return await kube.list(bgpSessionStates, { namespace, labelSelector }).catch(error => {
      log.warn({ op: 'frr-k8s', error, msg: 'cannot read whether frr-k8s has ended its sessions' })
      return []
    })
  }

  /** Returns whether this attempt has removed it. */
  async #remove(): Promise<boolean> {
    const { node, frrNamespace: namespace, kube, clock, log } = this.#options
    const name = configurationName(node)
    try {
      await kube.delete(frrConfigurations, { name, namespace })
      log.info({
        op: 'frr-k8s',
        configuration: `${namespace}/${name}`,
        msg: 'removed the FRRConfiguration of frr-k8s mode',
      })
      return true
    } catch (error) {
      if (!(error instanceof KubeError)) throw error
      // NOT_FOUND: there is none, or no frr-k8s. FORBIDDEN: the manifests for native mode do not grant this permission.
      if (this.#stopped || error.code === 'NOT_FOUND' || error.code === 'FORBIDDEN') return false
      this.#timer = clock.after(RETRY_MS, () => void this.#remove())
      return false
    }
  }
}
