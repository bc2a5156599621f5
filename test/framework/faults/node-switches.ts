/**
 * Brings a node into the state that the active faults ask for. Faults overlap, so the end of one does not always undo
 * its beginning: a link stays down when the node boots, and a stopped kube-proxy stays stopped.
 */
import type { NodePlan } from '../../../src/lab/index.ts'
import type { Controls } from './controls.ts'
import { type ActiveFaults, ENDS_PROGRAMS, POWER_OFF } from './kinds.ts'
import { deleteRules } from './network.ts'

const HEALTHY = {
  reachesApi: true,
  isTerminated: false,
  isKilled: false,
  losesRules: false,
  isFrozen: false,
  isSpeakerFrozen: false,
  runsKubeProxy: true,
  opensHealthPort: false,
  runsKubelet: true,
}

export class NodeSwitches {
  readonly #controls: Controls
  readonly #node: NodePlan
  readonly #state = { ...HEALTHY }

  constructor(controls: Controls, node: NodePlan) {
    this.#controls = controls
    this.#node = node
  }

  /** An API server on a node is reached through the LAN. Otherwise, each fault of the link must close its path too. */
  followApiAccess(faults: ActiveFaults): Promise<void> {
    const { name } = this.#node
    const isOpen =
      this.#controls.apiNode === undefined ? faults.reachesApi(name, undefined) : !faults.hit(name, 'api-unreachable')
    return this.#set('reachesApi', isOpen, () => this.#controls.setApiAccess(this.#node, isOpen))
  }

  async followPrograms(faults: ActiveFaults): Promise<void> {
    const controls = this.#controls
    const node = this.#node
    const isEnded = faults.hit(node.name, ...ENDS_PROGRAMS)
    if (isEnded) await this.#stop(faults)
    else await this.#boot()
    const hangs = !isEnded && faults.hit(node.name, 'node-hangs')
    const isSpeakerFrozen = faults.hit(node.name, 'speaker-frozen')
    await this.#set('isSpeakerFrozen', isSpeakerFrozen, () =>
      controls.signalSpeaker(node, isSpeakerFrozen ? 'SIGSTOP' : 'SIGCONT'),
    )
    await this.#set('isFrozen', hangs, () => controls.setNodeFrozen(node, hangs))
    if (!hangs && !isEnded) await this.#followDaemons(faults)
  }

  async #stop(faults: ActiveFaults): Promise<void> {
    const { name } = this.#node
    const losesRules = faults.hit(name, 'node-reset', ...POWER_OFF)
    if (losesRules || faults.hit(name, 'programs-killed')) await this.#kill()
    else await this.#set('isTerminated', true, () => this.#controls.stopPrograms(this.#node, 'SIGTERM'))
    Object.assign(this.#state, { runsKubeProxy: false, opensHealthPort: false, runsKubelet: false })
    if (losesRules) await this.#set('losesRules', true, () => this.#deleteRules())
  }

  #kill(): Promise<void> {
    return this.#set('isKilled', true, () => this.#controls.stopPrograms(this.#node, 'SIGKILL'))
  }

  async #deleteRules(): Promise<void> {
    await deleteRules(this.#node)
    if (!this.#state.reachesApi) await this.#controls.setApiAccess(this.#node, false) // its rules have gone too
  }

  async #boot(): Promise<void> {
    if (!this.#state.isTerminated && !this.#state.isKilled) return
    await this.#kill()
    await this.#controls.startPrograms(this.#node)
    Object.assign(this.#state, { isTerminated: false, isKilled: false, losesRules: false })
  }

  async #followDaemons(faults: ActiveFaults): Promise<void> {
    const controls = this.#controls
    const node = this.#node
    const runsKubeProxy = faults.runsKubeProxy(node.name)
    const opensHealthPort = runsKubeProxy && faults.hit(node.name, 'health-port-opens')
    const runsKubelet = !faults.hit(node.name, 'kubelet-stopped')
    await this.#set('runsKubeProxy', runsKubeProxy, () => controls.setKubeProxy(node, runsKubeProxy))
    await this.#set('opensHealthPort', opensHealthPort, () => controls.setHealthPort!(node, opensHealthPort))
    await this.#set('runsKubelet', runsKubelet, () => controls.setKubelet(node, runsKubelet))
  }

  async #set(key: keyof typeof HEALTHY, value: boolean, change: () => Promise<void>): Promise<void> {
    if (this.#state[key] === value) return
    this.#state[key] = value
    await change()
  }
}
