/**
 * `--hold-down` keeps addresses where they are when a node returns. A node that meets stable ones is held: it announces
 * only what no other node can. If all nodes start together or all were alone, none is held, because the first whose
 * period ended would take every address.
 */
import { DURATIONS, MAX_HOLD_FACTOR } from './durations.ts'
import { type Facts, type HoldDown, INITIAL, type State } from './state.ts'

export function nextHoldDown({ phase, holdDown }: State, facts: Facts): HoldDown {
  // The first period begins when the start ends. A speaker that has yet to announce is no reason to hold others.
  const before = phase.at === 'running' ? holdDown : INITIAL.holdDown
  const { holdDownMs, nowMs, usableInterfaces: usable } = facts
  if (holdDownMs === 0) return before
  const interfaces = new Map([...before.interfaces.keys(), ...usable].map(name => [name, usable.includes(name)]))
  // Memberlist forgets dead nodes, after which this one misses nobody.
  const isAway = facts.reach === 'none' || (before.at === 'away' && !facts.isAnotherActive)
  const pairSinceMs = before.pairSinceMs ?? nowMs
  const state = { ...before, interfaces, pairSinceMs: isAway || facts.isPair ? pairSinceMs : undefined }
  if (isAway && before.at === 'away') return state
  // A node that is cut off loses the others one by one, so it is one of two for a moment.
  if (isAway) return { ...state, at: 'away', wasPair: nowMs - pairSinceMs >= DURATIONS.search }

  const isSearching = nowMs - before.sinceMs < DURATIONS.search
  const wasAway = before.at === 'away' || (isSearching && before.wasAway)
  // A single other speaker that misses all the rest was alone too. If it was frozen, it still calls itself stable.
  // It never reports nodes that died before its start, so it is enough that only two were left before the fault.
  const wereBothAlone = wasAway && facts.isPair && (facts.hasFoundAll || before.wasPair)
  const at = facts.isAnotherStable && !wereBothAlone ? 'held' : 'settling'
  if (before.at === 'off' || before.at === 'away' || usable.some(name => before.interfaces.get(name) === false)) {
    const isRepeated = nowMs - before.untilMs < MAX_HOLD_FACTOR * holdDownMs
    const grown = isRepeated ? Math.min(2 * before.factor, MAX_HOLD_FACTOR) : 1
    // A link and the other speakers come back one after the other, which is one return.
    const factor = isSearching ? before.factor : grown
    return { ...state, at, sinceMs: nowMs, untilMs: nowMs + factor * holdDownMs, factor, wasAway }
  }
  if (nowMs >= before.untilMs) return { ...state, at: 'stable' }
  // At first, gossip still says what the others were before the cut. Late in a short period, one that has returned a
  // moment earlier becomes stable, which must not hold this one.
  const isEarly = isSearching && nowMs - before.sinceMs < holdDownMs / 2
  return isEarly ? { ...state, at } : state
}
