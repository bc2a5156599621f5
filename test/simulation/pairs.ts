/** Each lasting fault with each short one on top. In random schedules, faults seldom overlap for long enough. */
import { type Fault, PORTS } from '../framework/faults/kinds.ts'
import { linkFlap, pause } from '../framework/faults/short-faults.ts'
import { boundMs } from '../framework/guarantees/bounds.ts'
import { afterCalm, healthyCluster } from './incidents.ts'
import { cannotReceive, cannotSend } from './one-way.ts'
import type { Scenario } from './scenario.ts'
import { DEFAULT_OPTIONS, HIGH_AVAILABILITY } from './setup.ts'

/** `node` owns an address, and `others` are the remaining nodes. */
type Faults = (node: string, others: readonly string[]) => Omit<Fault, 'id'>[]

const CLOSED_PORTS = PORTS.flatMap((port): [string, Faults][] => [
  [`${port}-closed-inbound`, (node, others) => [{ kind: 'port-closed', port, on: others, towards: [node] }]],
  [`${port}-closed-outbound`, (node, others) => [{ kind: 'port-closed', port, on: [node], towards: others }]],
])

const LASTING: Readonly<Record<string, Faults>> = {
  ...Object.fromEntries(CLOSED_PORTS),
  'cannot-hear-one': (node, others) => [{ kind: 'one-way-loss', on: others.slice(0, 1), towards: [node] }],
  'cannot-hear-two': (node, others) => [{ kind: 'one-way-loss', on: others.slice(0, 2), towards: [node] }],
  'unheard-by-two': (node, others) => [{ kind: 'one-way-loss', on: [node], towards: others.slice(0, 2) }],
  'cannot-receive': (node, others) => [cannotReceive(node, others)],
  'cannot-send': (node, others) => [cannotSend(node, others)],
  'api-unreachable': node => [{ kind: 'api-unreachable', on: [node] }],
  'kube-proxy-stopped': node => [{ kind: 'kube-proxy-stopped', on: [node] }],
}

const SHORT: Readonly<Record<string, { readonly ms: number; readonly faults: Faults }>> = {
  pause: { ms: 3000, faults: pause },
  'link-flap': { ms: 2000, faults: linkFlap },
  'speaker-restart': { ms: 1000, faults: node => [{ kind: 'speaker-killed', on: [node] }] },
  'other-node-reboots': { ms: 5000, faults: (_, others) => [{ kind: 'reboot', on: others.slice(-1) }] },
}

const OPTIONS = { defaults: DEFAULT_OPTIONS, 'high-availability': HIGH_AVAILABILITY }

/** The speakers have settled with the lasting fault when the short one begins. */
const SHORT_BEGINS_MS = boundMs('served') + 3000

/** By name, such as `cannot-send/pause/3/defaults`. */
export const PAIRS: ReadonlyMap<string, Scenario> = new Map(enumerate())

function* enumerate(): Iterable<[string, Scenario]> {
  let seed = 0
  for (const [lastingName, lasting] of Object.entries(LASTING))
    for (const [shortName, short] of Object.entries(SHORT))
      for (const nodes of [3, 4])
        for (const [optionsName, options] of Object.entries(OPTIONS)) {
          const { setup, owner } = healthyCluster(nodes, { ...options, seed: ++seed })
          const others = setup.nodes.filter(node => node !== owner)
          const shortTimes = { beginMs: SHORT_BEGINS_MS, endMs: SHORT_BEGINS_MS + short.ms }
          const schedule = afterCalm([
            ...lasting(owner, others).map(fault => ({ ...fault, beginMs: 0, endMs: Infinity })),
            ...short.faults(owner, others).map(fault => ({ ...fault, ...shortTimes })),
          ])
          const name = [lastingName, shortName, nodes, optionsName].join('/')
          yield [name, { command: `--pair ${name}`, setup, schedule }]
        }
}
