import { type Mac, macFromBytes } from '../../core/ip/index.ts'
import type { InterfaceChange, LinkRecord } from './interface-table.ts'

/** Spanning tree listens and learns for 15 s each before it lets a port forward (IEEE 802.1D). */
export const SILENCE_MS = 35_000

const SOURCE = 6

interface Silent {
  readonly link: LinkRecord
  readonly untilMs: number
}

/**
 * Links whose carrier came back, but that have received no frame since. A switch port may have carrier and still not
 * forward, because of spanning tree or 802.1X. On a segment without other hosts there are no frames, so after a while
 * the link counts as working.
 */
export class SilentLinks {
  readonly #hasCarrier = new Map<number, boolean>()
  readonly #silent = new Map<number, Silent>()
  readonly #macs = new Map<number, Mac | undefined>()

  get isEmpty(): boolean {
    return this.#silent.size === 0
  }

  /** When `over` returns the next link; Infinity for never. Read for each packet. */
  get nextMs(): number {
    return this.isEmpty ? Infinity : Math.min(...[...this.#silent.values()].map(({ untilMs }) => untilMs))
  }

  /** Returns the kernel's changes, with silent links marked. */
  mark(changes: readonly InterfaceChange[], nowMs: number): InterfaceChange[] {
    return changes.map(one => {
      if (one.kind === 'link') return { kind: 'link', link: this.#follow(one.link, nowMs) }
      if (one.kind === 'link gone')
        for (const map of [this.#hasCarrier, this.#silent, this.#macs]) map.delete(one.index)
      return one
    })
  }

  /** To be called for each frame. If another host sent it, returns the change that the link is no longer silent. */
  received(index: number, frame: Uint8Array): InterfaceChange[] {
    const silent = this.#silent.get(index)
    if (silent === undefined) return []
    const sender = macFromBytes(frame, SOURCE)
    if ([...this.#macs.values()].includes(sender)) return []
    this.#silent.delete(index)
    return [{ kind: 'link', link: silent.link }]
  }

  /** Links that now count as working, because they were silent for long enough. */
  over(nowMs: number): InterfaceChange[] {
    const over = [...this.#silent].filter(([, { untilMs }]) => untilMs <= nowMs)
    for (const [index] of over) this.#silent.delete(index)
    return over.map(([, { link }]) => ({ kind: 'link', link }))
  }

  #follow(link: LinkRecord, nowMs: number): LinkRecord {
    const { index, carrier } = link
    const isBack = carrier && this.#hasCarrier.get(index) === false
    this.#hasCarrier.set(index, carrier)
    this.#macs.set(index, link.mac)
    const untilMs = isBack ? nowMs + SILENCE_MS : this.#silent.get(index)?.untilMs
    if (!carrier || untilMs === undefined) {
      this.#silent.delete(index)
      return link
    }
    this.#silent.set(index, { link, untilMs })
    return { ...link, isSilent: true }
  }
}
