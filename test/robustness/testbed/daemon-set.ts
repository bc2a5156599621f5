/** Plays kubelet and the DaemonSet controller for a lab's speakers: restarts, and rollouts that respect readiness. */
import type { Lab } from '../../../src/lab/index.ts'
import type { Recorder } from '../../framework/guarantees/history.ts'

const SYNC_MS = 500

interface SpeakerPod {
  readonly node: string
  hasKubelet: boolean
  reachesApi: boolean
  isOutdated: boolean
  isDeleted: boolean
  state: 'stopping' | 'starting' | 'ready' | 'ended'
}

export class DaemonSet {
  readonly #lab: Lab
  readonly #record: Recorder
  readonly #pods: readonly SpeakerPod[]
  readonly #timer = setInterval(() => this.#sync(), SYNC_MS)

  constructor(lab: Lab, record: Recorder) {
    this.#lab = lab
    this.#record = record
    this.#pods = lab.plan.nodes.map(({ name }) => ({
      node: name,
      hasKubelet: true,
      reachesApi: true,
      isOutdated: false,
      isDeleted: false,
      state: 'ready',
    }))
  }

  podOn(node: string): SpeakerPod {
    return this.#pods.find(pod => pod.node === node)!
  }

  beginRollout(): void {
    for (const pod of this.#pods) pod.isOutdated = true
  }

  get isRolledOut(): boolean {
    return this.#pods.every(pod => !pod.isOutdated && isAvailable(pod))
  }

  stop(): void {
    clearInterval(this.#timer)
  }

  #sync(): void {
    for (const pod of this.#pods) {
      const runs = this.#lab.pid(`speaker-${pod.node}`) !== undefined
      if (pod.state === 'ready' && !runs) pod.state = 'ended'
      else if (pod.state === 'ended' && pod.hasKubelet) void this.#start(pod)
      else if (pod.isDeleted && pod.reachesApi && runs) void this.#stop(pod)
    }
    const next = this.#pods.find(({ isOutdated }) => isOutdated)
    if (next !== undefined && this.#pods.every(isAvailable)) next.isDeleted = true
  }

  async #stop(pod: SpeakerPod): Promise<void> {
    this.#record({ kind: 'speaker', node: pod.node, state: 'replaced' })
    pod.isDeleted = false
    pod.isOutdated = false
    pod.state = 'stopping'
    await this.#lab.stopSpeaker(pod.node)
    pod.state = 'ended'
  }

  async #start(pod: SpeakerPod): Promise<void> {
    pod.state = 'starting'
    const result = await this.#lab.restartSpeaker(pod.node).then(
      () => 'ready' as const,
      () => 'ended' as const,
    )
    if (pod.state === 'starting') pod.state = result
  }
}

function isAvailable({ state, isDeleted, reachesApi }: SpeakerPod): boolean {
  return state === 'ready' && reachesApi && !isDeleted
}
