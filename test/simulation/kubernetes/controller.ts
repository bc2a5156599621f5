/** The parts of MetalLB's controller that speakers depend on: the records of owners, and fast endpoint removal. */
import {
  configurationStates,
  ENDPOINT_REMOVAL_DELAY_ANNOTATION,
  endpointSlices,
  FAST_ENDPOINT_REMOVAL_ANNOTATION,
  ingresses,
  nodes,
  referenceGrants,
  serviceBGPStatuses,
  serviceL2Statuses,
  services,
} from '../../../src/api/index.ts'
import { OwnerRecorder } from '../../../src/control/controller/owners/index.ts'
import { stateOf } from '../../../src/control/shared/config/index.ts'
import { EndpointRemover, onlyIngressBackends } from '../../../src/control/shared/dead-nodes/index.ts'
import { Process } from '../process.ts'
import { UNOBSERVED, type World } from '../world.ts'
import { ApiClient } from './api-client.ts'
import { LEASE_MS } from './backend.ts'
import { NAMESPACE } from './objects.ts'

/** One process stands for both replicas, whose leader is on the last node. Returns a function that kills it. */
export function startController(world: World): () => void {
  const { noFailBack, fastEndpointRemoval, removeBackendEndpoints, apiNode = 'control' } = world.setup
  const leaderNode = world.setup.nodes.at(-1)!
  const clock = new Process(world.scheduler, world.dice, { wallOffsetMs: () => world.clocks.offsetMsOf(leaderNode) })
  const api = new ApiClient(world, clock, apiNode)
  const common = { ...UNOBSERVED, services: api.of(services), lbClass: '', clock, log: world.logOf('controller') }
  if (noFailBack) {
    let leaderSeenMs = world.now
    let leads = true
    const recorder = new OwnerRecorder({
      ...common,
      statuses: api.of(serviceL2Statuses),
      conditions: true,
      annotations: true,
      leads: () => leads,
      api: api.kube,
    })
    recorder.start()
    world.every(1000, () => {
      const led = leads
      const hasLeader = world.faults.runsPrograms(leaderNode)
      if (hasLeader) leaderSeenMs = world.now
      leads = hasLeader || world.now - leaderSeenMs >= LEASE_MS
      if (leads && !led) recorder.writePending()
    })
  }
  if (fastEndpointRemoval) {
    const annotations = {
      [FAST_ENDPOINT_REMOVAL_ANNOTATION]: 'true',
      [ENDPOINT_REMOVAL_DELAY_ANNOTATION]: String(world.setup.removalDelayMs ?? 0),
    }
    world.kube.put(configurationStates, { metadata: { ...stateOf(NAMESPACE), annotations } })
    new EndpointRemover({
      ...common,
      kube: api.kube,
      states: api.of(configurationStates),
      slices: api.of(endpointSlices),
      nodes: api.of(nodes),
      layer2Statuses: api.of(serviceL2Statuses),
      bgpStatuses: api.of(serviceBGPStatuses),
      backends: removeBackendEndpoints
        ? { routes: [api.of(ingresses, { project: onlyIngressBackends })], grants: api.of(referenceGrants) }
        : undefined,
      random: world.dice,
      namespace: NAMESPACE,
    }).start()
  }
  return () => {
    clock.kill()
    api.close()
  }
}
