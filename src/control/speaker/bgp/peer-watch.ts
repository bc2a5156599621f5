import type { BfdProfile } from '../../../core/config/index.ts'
import type { Liveness, LivenessChange, LivenessTarget, LivenessWatch } from '../../../ports/index.ts'
import type { WatchedPeer } from './bfd-state.ts'
import { isSame } from './changes.ts'

/** Called when the neighbor becomes reachable or unreachable. */
export interface WatchEvents {
  found(): void
  lost(): void
}

/** The BFD session of a peer. It starts with the peer's configuration, and continues when the BGP session flaps. */
export class PeerWatch {
  readonly #liveness: Liveness | undefined
  readonly #events: WatchEvents
  #profile: BfdProfile | undefined
  #watch: LivenessWatch | undefined
  #target: LivenessTarget | undefined

  constructor(liveness: Liveness | undefined, profile: BfdProfile | undefined, events: WatchEvents) {
    this.#liveness = liveness
    this.#profile = profile
    this.#events = events
  }

  /** Undefined if the peer has no BFD profile. */
  get watched(): WatchedPeer | undefined {
    if (this.#profile === undefined) return undefined
    const state = this.#watch?.state ?? 'down'
    return { profile: this.#profile, state, ...(this.#target && { target: this.#target }) }
  }

  /** Applies a changed profile to the running session. Without a profile the session ends. */
  change(profile: BfdProfile | undefined): void {
    this.#profile = profile
    if (profile === undefined) this.close()
    else this.#watch?.change(profile)
  }

  /** The existing session continues as long as the path is the same. */
  follow(target: LivenessTarget): void {
    if (this.#liveness === undefined || this.#profile === undefined) return
    if (this.#watch !== undefined && isSame(this.#target, target)) return
    this.#watch?.close()
    this.#target = target
    this.#watch = this.#liveness.watch(target, this.#profile, change => this.#changed(change))
  }

  close(): void {
    this.#watch?.close()
    this.#watch = undefined
    this.#target = undefined
  }

  #changed({ before, state, cause }: LivenessChange): void {
    if (state === 'up') this.#events.found()
    else if (before !== 'up') return
    else if (cause === 'detectionTimeExpired' || cause === 'echoFailed' || cause === 'neighborDown') this.#events.lost()
  }
}
