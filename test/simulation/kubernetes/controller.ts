/** The parts of MetalLB's controller that speakers depend on: the records of owners, and fast endpoint removal. */
import { configurationStates, endpointSlices, FAST_ENDPOINT_REMOVAL_ANNOTATION, serviceL2Statuses, services } from '../../../src/api/index.ts'
import { OwnerRecorder } from '../../../src/control/controller/owners/index.ts'
import { EndpointRemover } from '../../../src/control/shared/dead-nodes/index.ts'
import { stateOf } from '../../../src/control/shared/config/index.ts'
import { Process } from '../process.ts'
import { UNOBSERVED, type World } from '../world.ts'
import { ApiClient } from './api-client.ts'
import { NAMESPACE } from './objects.ts'

/** Returns a function that kills it. */
export function startController(world: World): () => void {
  const { noFailBack, fastEndpointRemoval, apiNode = 'control' } = world.setup
  const clock = new Process(world.scheduler, world.dice)
  const api = new ApiClient(world, clock, apiNode)
  const common = { ...UNOBSERVED, services: api.of(services), lbClass: '', clock, log: world.logOf('controller') }
  if (noFailBack)
    new OwnerRecorder({ ...common, statuses: api.of(serviceL2Statuses), conditions: true, annotations: true, leads: () => true, api: api.kube }).start()
  if (fastEndpointRemoval) {
    const annotations = { [FAST_ENDPOINT_REMOVAL_ANNOTATION]: 'true' }
    world.kube.put(configurationStates, { metadata: { ...stateOf(NAMESPACE), annotations } })
    new EndpointRemover({ ...common, kube: api.kube, states: api.of(configurationStates), slices: api.of(endpointSlices), namespace: NAMESPACE }).start()
  }
  return () => {
    clock.kill()
    api.close()
  }
}
