/** One speaker that announces by layer 2, with fakes around it. */

import assert from 'node:assert/strict'
import { sha256 } from '../../adapters/system/hash.ts'
import {
  type EndpointSliceResource,
  endpointSlices,
  type NodeResource,
  nodes,
  type ServiceResource,
  services,
} from '../../api/kubernetes/index.ts'
import { SpeakerController, type SpeakerOptions } from '../../control/speaker/announce/index.ts'
import type { Layer2Protocol } from '../../control/speaker/layer2/index.ts'
import type { Config } from '../../core/config/index.ts'
import { FakeKube, type FakeRecorder } from '../kubernetes/fake-kube.ts'
import type { FakeClock } from '../system/fake-clock.ts'
import type { FakeLog } from '../system/fake-log.ts'
import type { FakeMetrics } from '../system/fake-metrics.ts'
import { anAdvertisement, aPool, NODES } from './cluster-state.ts'
import { type FakeInterfaces, FakeMembership, type FakeResponder } from './fake-speaker.ts'
import { startLayer2 } from './layer2-setup.ts'

export const NAMESPACED = { namespace: 'default' }

export function service(name: string, ips: string[], spec: ServiceResource['spec'] = {}): ServiceResource {
  return {
    metadata: { name, ...NAMESPACED },
    spec: { type: 'LoadBalancer', ...spec },
    status: { loadBalancer: { ingress: ips.map(ip => ({ ip })) } },
  }
}

export function slice(name: string, on: string[], conditions = {}): EndpointSliceResource {
  return {
    metadata: { name: `${name}-x`, ...NAMESPACED, labels: { 'kubernetes.io/service-name': name } },
    endpoints: on.map((nodeName, place) => ({ addresses: [`10.244.${place}.1`], nodeName, conditions })),
  }
}

export function node(
  name: string,
  change: Partial<NodeResource['metadata']> = {},
  unavailable = 'False',
): NodeResource {
  return {
    metadata: { name, ...change },
    status: { conditions: [{ type: 'NetworkUnavailable', status: unavailable }] },
  }
}

export function config(change: Partial<Config> = {}): Config {
  return { pools: [aPool()], l2Advertisements: [anAdvertisement()], ...change }
}

export interface Bench {
  kube: FakeKube
  responder: FakeResponder
  membership: FakeMembership
  interfaces: FakeInterfaces
  recorder: FakeRecorder
  metrics: FakeMetrics
  log: FakeLog
  clock: FakeClock
  speaker: SpeakerController
  layer2: Layer2Protocol
  /** Stops the tasks of layer 2. */
  stop: () => void
  /** Lets the queue run empty. */
  settle: () => Promise<void>
}

/**
 * A running speaker on node-a; the cluster has three nodes and `default/web` with an endpoint, no configuration yet.
 */
export async function bench(
  change: Partial<SpeakerOptions> & {
    members?: string[] | undefined
    joined?: boolean
    bgp?: SpeakerOptions['protocols'][number]
  } = {},
) {
  const kube = new FakeKube()
  for (const name of NODES) kube.put(nodes, node(name))
  kube.put(services, service('web', ['192.168.1.240']))
  kube.put(endpointSlices, slice('web', ['node-a']))
  const membership = new FakeMembership('members' in change ? change.members : NODES)
  membership.joined = change.joined ?? true
  const parts = startLayer2({ kube, membership, services: kube.informer(services) })
  const { layer2 } = parts
  const speaker = new SpeakerController({
    endpointSlices: kube.informer(endpointSlices),
    nodes: kube.informer(nodes),
    protocols: change.bgp ? [change.bgp, layer2] : [layer2],
    plan: { ignoreExcludeLb: false, lbClass: '' },
    hash: sha256,
    links: { findUnanswered: async addresses => addresses, current: () => [] },
    ...parts,
    ...change,
  })
  speaker.start()
  const settle = async () => {
    await new Promise(resolve => setImmediate(resolve))
    await speaker.whenIdle()
  }
  await settle()
  return { ...parts, speaker, layer2, settle } satisfies Bench
}

export async function announcing(change: Parameters<typeof bench>[0] = {}): Promise<Bench> {
  const setup = await bench(change)
  assert.equal(setup.speaker.setConfig(config()), 'success')
  await setup.settle()
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
  return setup
}

/** node-c is first for `default/second`, and node-a is next. `current`: the nodes with a speaker of this release. */
export async function standingBy(current: readonly string[], change?: Parameters<typeof bench>[0]): Promise<Bench> {
  const setup = await announcing(change)
  for (const name of current)
    setup.membership.report({ forwarding: 'confirmed', failingPorts: [], drainCordoned: false }, name)
  setup.kube.put(services, service('second', ['192.168.1.241']))
  setup.kube.put(endpointSlices, slice('second', ['node-b']))
  await setup.settle()
  return setup
}
