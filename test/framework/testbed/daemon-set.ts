/** Plays kubelet and the DaemonSet controller for a lab's speakers: restarts, and rollouts that respect readiness. */
import type { Lab } from '../../../src/lab/index.ts'

const SYNC_MS = 500

interface SpeakerPod {
  readonly node: string
  hasKubelet: boolean
  /** The signal that has ended or frozen all processes of the node. */
  signal?: NodeJS.Signals | undefined
  reachesApi: boolean
  isOutdated: boolean
  isDeleted: boolean
  state: 'stopping' | 'starting' | 'ready' | 'ended'
}

export class DaemonSet {
  readonly #lab: Lab
  readonly #onReplaced: ((node: string) => void) | undefined
  readonly #pods: readonly SpeakerPod[]
  readonly #timer = setInterval(() => this.#sync(), SYNC_MS)

  constructor(lab: Lab, onReplaced?: (node: string) => void) {
    this.#lab = lab
    this.#onReplaced = onReplaced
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
      const pid = this.#lab.pid(`speaker-${pod.node}`)
      const runs = pid !== undefined
      if (pod.state === 'ready' && !runs) {
        pod.state = 'ended'
        continue // a kubelet needs a moment too
      }
      // A start that was under way may have missed the signal.
      if (pod.state === 'starting' && runs && pod.signal !== undefined) process.kill(pid, pod.signal)
      if (!hasKubelet(pod)) continue
      if (pod.state === 'ended') void this.#start(pod)
      else if (pod.isDeleted && pod.reachesApi && runs) void this.#stop(pod)
    }
    const next = this.#pods.find(({ isOutdated }) => isOutdated)
    if (next !== undefined && this.#pods.every(isAvailable)) next.isDeleted = true
  }

  async #stop(pod: SpeakerPod): Promise<void> {
    this.#onReplaced?.(pod.node)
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

function hasKubelet(pod: SpeakerPod): boolean {
  return pod.hasKubelet && pod.signal === undefined
}

function isAvailable(pod: SpeakerPod): boolean {
  return pod.state === 'ready' && hasKubelet(pod) && pod.reachesApi && !pod.isDeleted
}
