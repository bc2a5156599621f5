/** Builds the controller's part of `--fast-endpoint-removal` and `--remove-backend-endpoints`. */
import {
  ENDPOINT_REMOVAL_DELAY_ANNOTATION,
  endpointSlices,
  FAST_ENDPOINT_REMOVAL_ANNOTATION,
  grpcRoutes,
  httpRoutes,
  ingresses,
  ingressRoutes,
  referenceGrants,
  serviceBGPStatuses,
  serviceL2Statuses,
  services,
} from '../../../api/index.ts'
import {
  type BackendCaches,
  EndpointRemover,
  onlyEndpoints,
  onlyIngressBackends,
  onlyIngressRouteBackends,
  onlyRouteBackends,
  onlyStatus,
} from '../../../control/shared/dead-nodes/index.ts'
import { readDuration } from '../flags.ts'
import { nodeCache } from '../parts.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

/** Only these slices follow the readiness of Pods. */
const MANAGED_BY_KUBERNETES = 'endpointslice.kubernetes.io/managed-by=endpointslice-controller.k8s.io'
/** A request that hangs must not take effect long after the reports that caused it. */
const REQUEST_MS = 2500

/**
 * Readiness does not wait for the caches in `further`, so addresses are assigned even if the option's permissions are
 * missing.
 */
export function deadNodes(context: ControllerContext): ControllerFeature {
  const { flags, kube, informers, further, annotations, namespace, recorder, metrics, clock, log } = context
  const isEnabled = flags['fast-endpoint-removal']
  annotations.set(FAST_ENDPOINT_REMOVAL_ANNOTATION, isEnabled ? 'true' : undefined)
  const delayMs = readDuration(flags, 'endpoint-removal-delay')
  annotations.set(ENDPOINT_REMOVAL_DELAY_ANNOTATION, isEnabled || delayMs > 0 ? String(delayMs) : undefined)
  if (!isEnabled) return {}
  const remover = new EndpointRemover({
    kube: kube.within(REQUEST_MS),
    states: context.states,
    services: informers.of(services, { whole: true }),
    slices: further.of(endpointSlices, { labelSelector: MANAGED_BY_KUBERNETES, project: onlyEndpoints }),
    nodes: nodeCache(context),
    layer2Statuses: further.of(serviceL2Statuses, { namespace }),
    bgpStatuses: further.of(serviceBGPStatuses, { namespace, project: onlyStatus }),
    backends: flags['remove-backend-endpoints'] ? backendCaches(context) : undefined,
    namespace,
    lbClass: flags['lb-class'],
    recorder,
    metrics,
    clock,
    random: context.random,
    log,
  })
  return { tasks: { beforeAllocation: [remover] } }
}

function backendCaches({ further }: ControllerContext): BackendCaches {
  return {
    routes: [
      further.of(ingresses, { project: onlyIngressBackends }),
      further.of(httpRoutes, { project: onlyRouteBackends, optionalCrd: true }),
      further.of(grpcRoutes, { project: onlyRouteBackends, optionalCrd: true }),
      // A ClusterRole that the user maintains may lack this kind.
      further.of(ingressRoutes, { project: onlyIngressRouteBackends, optionalCrd: true, dispensable: true }),
    ],
    grants: further.of(referenceGrants, { optionalCrd: true }),
  }
}
