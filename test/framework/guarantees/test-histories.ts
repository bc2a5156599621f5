/** Short histories for the checker's tests. Times are in seconds. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import type { FaultKind } from '../faults/kinds.ts'
import { NODES, type Options } from '../faults/scenario.ts'
import type { Event, History, Observation, WatchedService } from './history.ts'
import { check } from './index.ts'

export const address = '192.168.10.200'
/** In the order of `printf NODE#192.168.10.200 | sha256sum`. */
export const [first, second, third] = ['node2', 'node1', 'node3'] as const

export const at = (seconds: number, observation: Observation): Event => ({ ...observation, at: seconds * 1000 })
export const announced = (seconds: number, ...nodes: string[]) => at(seconds, { kind: 'announcers', address, nodes })
export const gratuitous = (seconds: number, node: string) => at(seconds, { kind: 'gratuitous', address, node })
export const connects = (seconds: number, succeeds: boolean) => at(seconds, { kind: 'connects', address, succeeds })
export const endpoints = (seconds: number, ...nodes: string[]) =>
  at(seconds, { kind: 'endpoints', service: 'web', nodes })
export const assigned = (seconds: number, service: string, ...addresses: string[]) =>
  at(seconds, { kind: 'assigned', service, addresses })
export const stall = (seconds: number, ms: number, delaysHeartbeats = true) =>
  at(seconds, { kind: 'stall', ms, delaysHeartbeats })
export const replaced = (seconds: number, node: string) =>
  (['replaced', 'ended', 'started'] as const).map((state, i) => at(seconds + i, { kind: 'speaker', node, state }))

export function during(from: number, to: number, kind: FaultKind, on: string[] = [], towards?: string[]): Event[] {
  const fault = { id: from, kind, on, towards }
  return [at(from, { kind: 'fault', fault }), at(to, { kind: 'repair', fault })]
}

type Events = readonly (Event | Event[])[]
type Setting = Partial<
  Options & Pick<WatchedService, 'protocol' | 'policy' | 'sharer'> & Pick<History, 'simulated' | 'apiNode'>
>

/** One Service that `first` announces, for two minutes or until the last event. */
export function historyOf(
  events: Events,
  { protocol = 'layer2', policy = 'Cluster', sharer, simulated, apiNode, ...options }: Setting = {},
): History {
  const start = [assigned(0, 'web', address), endpoints(0, ...NODES), announced(0, first), connects(0, true)]
  return {
    command: '--seed=7',
    simulated,
    apiNode,
    options: {
      nodes: NODES,
      requireMajority: false,
      balancedPlacement: false,
      holdDownSeconds: 0,
      namesInterface: false,
      bfd: false,
      bgpNodes: NODES,
      hasHealthPort: true,
      ...options,
    },
    services: [{ name: 'web', protocol, policy, sharer, addresses: [address] }],
    events: [...start, ...events.flat(), at(120, { kind: 'status', isClean: true, output: '' })].sort(
      (a, b) => a.at - b.at,
    ),
  }
}

type Case = (name: string, events: Events, setting?: Setting) => void

export function guarantee(name: string, cases: (breaks: Case, holds: Case) => void): void {
  const expecting =
    (isBroken: boolean): Case =>
    (title, events, setting) =>
      test(`${isBroken ? 'breaks' : 'holds'}: ${title}`, () => {
        const found = check(historyOf(events, setting)).violations.filter(({ guarantee }) => guarantee === name)
        assert.equal(found.length > 0, isBroken, JSON.stringify(found))
      })
  describe(name, () => cases(expecting(true), expecting(false)))
}
