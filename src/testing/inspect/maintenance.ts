/** Builds the situations that `metallbctl drain`, `undrain` and `move` see. */

import assert from 'node:assert/strict'
import { sha256 } from '../../adapters/system/hash.ts'
import { missingState } from '../../control/speaker/bgp/index.ts'
import type { NodeReport } from '../../core/announcement/index.ts'
import type { DataPlane } from '../../core/kubernetes/data-plane.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { Situation } from '../../inspect/maintenance/index.ts'
import { clusterOf, type Silent } from '../../inspect/source/index.ts'
import type { NeighborState, SpeakerView } from '../../speaker-api/index.ts'
import { aBgpPeer } from '../bgp/bgp-peer.ts'

const NODES = ['n1', 'n2', 'n3']
const OPTIONS = { ignoreExcludeLb: false, lbClass: '' }

export const HEALTHY: NodeReport = { forwarding: 'confirmed', failingPorts: [], drainCordoned: false, subnets: [] }

export function anObject(apiVersion: string, kind: string, name: string, rest = {}, metadata = {}): KubeObject {
  return { apiVersion, kind, metadata: { name, ...metadata }, ...rest }
}

const POOL = anObject('metallb.io/v1beta1', 'IPAddressPool', 'p', { spec: { addresses: ['10.0.0.0/16'] } })
const LAYER2 = [anObject('metallb.io/v1beta1', 'L2Advertisement', 'l2', { spec: {} })]
const BGP = [
  anObject('metallb.io/v1beta1', 'BGPAdvertisement', 'bgp', { spec: {} }),
  anObject('metallb.io/v1beta2', 'BGPPeer', 'tor', { spec: { myASN: 1, peerASN: 2, peerAddress: '192.0.2.1' } }),
]

export interface ServiceSketch {
  readonly name: string
  readonly ip: string
  /** Makes the policy Local. */
  readonly localOn?: readonly string[]
  readonly prefers?: string
  readonly recordedOwner?: string
  readonly created?: string
}

export interface Sketch {
  readonly services: readonly ServiceSketch[]
  readonly mode?: 'layer2' | 'bgp'
  readonly drained?: readonly string[]
  readonly cordoned?: readonly string[]
  readonly excluded?: readonly string[]
  /** By node: the names of the Services that it announces by layer 2. */
  readonly announces?: Readonly<Record<string, readonly string[]>>
  readonly sessions?: Readonly<Record<string, readonly NeighborState[]>>
  /** Replaces parts of what every speaker sees. */
  readonly view?: Partial<SpeakerView>
  /** By node. */
  readonly dataPlanes?: Readonly<Record<string, DataPlane>>
  readonly silent?: readonly Silent[]
  readonly objects?: readonly KubeObject[]
}

/** Three nodes, whose speakers answer and are healthy unless the sketch says otherwise. */
export function aSituation(sketch: Sketch): Situation {
  const { services, mode, announces = {}, sessions = {}, silent = [], objects = [] } = sketch
  const configuration = [POOL, ...(mode === 'bgp' ? BGP : LAYER2)]
  const all = [...configuration, ...NODES.map(name => nodeOf(name, sketch)), ...services.flatMap(objectsOf), ...objects]
  const speaker: SpeakerView = {
    options: OPTIONS,
    members: NODES,
    held: [],
    interfaces: {},
    reports: Object.fromEntries(NODES.map(node => [node, HEALTHY])),
    ...sketch.view,
  }
  const speakers = NODES.filter(node => !silent.some(one => one.node === node)).map(node => ({
    node,
    speaker,
    neighbors: sessions[node] ?? [],
    dataPlane: sketch.dataPlanes?.[node],
    layer2: new Set(announces[node]?.map(name => `default/${name}`)),
  }))
  const facts = { cluster: clusterOf(all, 'metallb-system'), speakers, silent }
  const situation = Situation.of(facts, { ...OPTIONS, hash: sha256 })
  assert.ok(situation instanceof Situation)
  return situation
}

/** A session with the peer `tor`. `routes` are the communities by prefix. */
export function aSession(routes: Readonly<Record<string, readonly string[]>>, state = 'established'): NeighborState {
  return {
    ...missingState(aBgpPeer({ name: 'tor' })),
    state,
    routes: Object.entries(routes).map(([prefix, communities]) => ({ prefix, communities })),
  }
}

function nodeOf(name: string, { drained = [], cordoned = [], excluded = [] }: Sketch): KubeObject {
  const labels = {
    ...(drained.includes(name) && { 'metallb.io/drain': '' }),
    ...(excluded.includes(name) && { 'node.kubernetes.io/exclude-from-external-load-balancers': '' }),
  }
  return anObject('v1', 'Node', name, { spec: { unschedulable: cordoned.includes(name) } }, { labels })
}

function objectsOf({
  name,
  ip,
  localOn,
  prefers,
  recordedOwner,
  created = '2026-01-01T00:00:00Z',
}: ServiceSketch): KubeObject[] {
  const spec = {
    type: 'LoadBalancer',
    clusterIP: '10.96.0.1',
    externalTrafficPolicy: localOn ? 'Local' : 'Cluster',
  }
  const status = { loadBalancer: { ingress: [{ ip }] } }
  const annotations = {
    ...(prefers && { 'metallb.io/preferred-node': prefers }),
    ...(recordedOwner && { 'controller.metallb.io/layer2-owner': recordedOwner }),
  }
  const endpoints = (localOn ?? NODES).map((nodeName, index) => ({ addresses: [`10.244.0.${index + 1}`], nodeName }))
  const labels = { 'kubernetes.io/service-name': name }
  return [
    anObject('v1', 'Service', name, { spec, status }, { annotations, creationTimestamp: created }),
    anObject('discovery.k8s.io/v1', 'EndpointSlice', name, { endpoints }, { labels }),
  ]
}
