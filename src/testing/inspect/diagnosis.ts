/** A healthy cluster of three nodes with the Service default/web, as input for `inspect/diagnose`. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import type { Reason } from '../../core/reasons/reason.ts'
import {
  type Check,
  type Diagnosis,
  diagnoseNode,
  diagnoseService,
  type NodeSubject,
  type Phase,
  type Probes,
} from '../../inspect/diagnose/index.ts'
import { type Cluster, clusterOf, type Silent } from '../../inspect/source/index.ts'
import type { Connection, NeighborState, ProbeAnswer, ServiceView } from '../../speaker-api/index.ts'
import { advertisement, node, object, pod, pool, service, slice, speakerPod } from '../kubernetes/cluster-objects.ts'

export const IP = '192.0.2.10'
export const NODES = ['n1', 'n2', 'n3']

/** What differs from the healthy cluster. */
export interface Fault {
  /** Replaces, adds or removes objects by their names in `HEALTHY`. */
  readonly objects?: Readonly<Record<string, KubeObject | undefined>>
  readonly cluster?: Partial<Cluster>
  readonly views?: readonly ServiceView[]
  readonly silent?: readonly Silent[]
  readonly probes?: Probes
  readonly client?: string
  readonly isLive?: boolean
}

const HEALTHY: Fault['objects'] = {
  controller: pod('controller', 'controller-1'),
  pool: pool('blue', ['192.0.2.0/24']),
  advertisement,
  service: service('web', IP),
  slice: slice('web', 'n2'),
  ...byNode(node),
  ...Object.fromEntries(NODES.map(name => [`speaker-${name}`, speakerPod(name)])),
}

export const BY_BGP = {
  advertisement: object('metallb.io/v1beta1', 'BGPAdvertisement', { name: 'all' }),
  peer: object(
    'metallb.io/v1beta2',
    'BGPPeer',
    { name: 'tor' },
    { spec: { myASN: 64512, peerASN: 64513, peerAddress: '192.0.2.1' } },
  ),
}
export const OVERLAPPING = { other: pool('green', ['192.0.2.128/25']) }
/** The user may read the Service, but nothing of MetalLB. */
export const HIDDEN: Fault = { objects: { pool: undefined }, cluster: { unread: ['ipaddresspools'] } }

export function byNode<T>(make: (node: string) => T): Record<string, T> {
  return Object.fromEntries(NODES.map(name => [name, make(name)]))
}

export function objectsWith(changes: Fault['objects']): KubeObject[] {
  return Object.values({ ...HEALTHY, ...changes }).filter(one => one !== undefined)
}

export function aCluster({ objects, cluster }: Fault = {}): Cluster {
  return { ...clusterOf(objectsWith(objects), 'metallb-system'), ...cluster }
}

export function aboutService(fault: Fault = {}): Diagnosis {
  const { views = [], silent = [], probes, client, isLive = true } = fault
  const gathered = { cluster: aCluster(fault), answers: { views, silent }, probes, client, isLive }
  const diagnosis = diagnoseService(gathered, 'default/web', { hash: sha256 })
  assert.ok('verdict' in diagnosis)
  return diagnosis
}

interface Said {
  readonly speaker?: Partial<ServiceView['speaker']>
  readonly configuration?: Partial<ServiceView['configuration']>
}

/** About n1. */
export function aboutNode(
  fault: Fault & Said & Partial<Pick<NodeSubject, 'state' | 'facts'>> & { neighbors?: NeighborState[] },
): Diagnosis {
  const { speaker, configuration } = aView('n1', fault)
  const { state = { node: 'n1', speaker, configuration, bgp: { neighbors: fault.neighbors ?? [] } }, facts } = fault
  return diagnoseNode({ name: 'n1', cluster: aCluster(fault), state, facts })
}

export const FORWARDING = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false } as const

interface Verdicts {
  /** `true`: it announces. Otherwise why it does not. */
  readonly layer2?: true | Reason
  readonly bgp?: true | Reason
  readonly prefixes?: readonly string[]
  readonly sessions?: ServiceView['sessions']
}

/** A speaker's answer. By default it announces nothing. */
export function aView(node: string, said: Said & Verdicts = {}): ServiceView {
  const { layer2 = { code: 'electionLost', message: 'another node comes first' } } = said
  const { bgp = { code: 'notOwner', message: 'no BGP' }, prefixes = [`${IP}/32`], sessions = [] } = said
  const row = (decided: true | Reason) => ({
    node,
    announces: decided === true,
    reasons: [decided === true ? { code: 'owner' as const, message: 'first' } : decided],
  })
  return {
    node,
    speaker: {
      options: { ignoreExcludeLb: false, lbClass: '' },
      members: NODES,
      held: [],
      interfaces: {},
      reports: byNode(() => FORWARDING),
      ...said.speaker,
    },
    configuration: { since: '2026-07-01T08:00:00Z', differs: [], ...said.configuration },
    verdict: {
      layer2: { ...row(layer2), interfaces: 'all', score: 0 },
      bgp: { ...row(bgp), warnings: [], prefixes, peers: ['tor'] },
      announced: { bgp: [], layer2: [] },
    },
    sessions,
  }
}

/** n1 announces the Service by layer 2. */
export const VIEWS = [aView('n1', { layer2: true }), aView('n2'), aView('n3')]

export const macOf = (node: string) => `02:00:00:00:00:0${node.slice(1)}`
export const ETH0 = { name: 'eth0', carrier: true, rpFilter: 0, isForwarding: true, dropsBroadcasts: false }
export const CLIENT = { client: '198.51.100.1', interface: 'eth0', isAccepted: true, back: 'eth0' }
export const TO = {
  address: { to: 'address', address: IP, port: 80, isOpen: true },
  clusterIP: { to: 'clusterIP', address: '10.96.0.1', port: 80, isOpen: true },
  endpoint: { to: 'endpoint', address: '10.0.0.1', port: 8080, on: 'n2', isOpen: true },
} as const

export function closed(connection: Connection, why = 'no answer'): Connection {
  return { ...connection, isOpen: false, why }
}

/** A request for the address, and the nodes that answered it. */
export function answeredBy(...nodes: string[]): ProbeAnswer['neighbors'][number] {
  return { ip: IP, interface: 'eth0', onLink: true, answers: nodes.map(node => ({ mac: macOf(node), node })) }
}

/** All nodes have tested the path, on which n1 announces the Service by layer 2. */
export function probed(
  changes: Record<string, Partial<ProbeAnswer>> = {},
  more: Partial<Probes> = {},
): Fault & { probes: Probes } {
  const answers = NODES.map(
    (node): ProbeAnswer => ({
      node,
      neighbors: [node === 'n1' ? answeredBy() : answeredBy('n1')],
      requests: node === 'n1' ? { [IP]: 3 } : {},
      interfaces: [{ ...ETH0, mac: macOf(node) }],
      clients: [CLIENT],
      connections: Object.values(TO),
      ...changes[node],
    }),
  )
  return { views: VIEWS, probes: { answers, silent: [], ...more } }
}

/** A name, a diagnosis, and every line that `linesOf` makes of the checks of one phase. */
export type Case = readonly [name: string, diagnose: () => Diagnosis, ...lines: (string | RegExp)[]]

export function testPhase(phase: Phase, cases: readonly Case[]): void {
  for (const [name, diagnose, ...expected] of cases)
    test(`${phase}: ${name}`, () => {
      const { checks } = diagnose()
      const lines = checks.filter(check => check.phase === phase).flatMap(linesOf)
      const matched = lines.map((line, index) => {
        const pattern = expected[index]
        return pattern instanceof RegExp && pattern.test(line) ? pattern : line
      })
      assert.deepEqual(matched, expected)
    })
}

/** `warn speakers @n3 #podNotReady: the sentence`, then `- evidence` and `next: the advice`. */
function linesOf({ status, check, node, reason, summary, evidence = [], fix }: Check): string[] {
  const head = [status, check, node && `@${node}`, reason && `#${reason}`].filter(Boolean).join(' ')
  return [`${head}: ${summary}`, ...evidence.map(line => `- ${line}`), ...(fix ? [`next: ${fix}`] : [])]
}
