/** Builds the controller's part of `--fast-endpoint-removal`. */
import type { Informers } from '../../adapters/kube/index.ts'
import { configurationStates, endpointSlices, services } from '../../api/index.ts'
import { EndpointRemover, onlyEndpoints } from '../../control/shared/dead-nodes/index.ts'
import type { Task } from '../../ports/index.ts'
import type { Platform } from '../daemon.ts'
import type { ControllerFlags } from './flags.ts'

/** Only these slices follow the readiness of Pods. */
const MANAGED_BY_KUBERNETES = 'endpointslice.kubernetes.io/managed-by=endpointslice-controller.k8s.io'
/** A request that hangs must not take effect long after the reports that caused it. */
const REQUEST_MS = 2500

/**
 * Readiness does not wait for the caches in `further`, so addresses are assigned even if the option's rights are
 * missing.
 */
export function composeEndpointRemover(platform: Platform<ControllerFlags>, further: Informers): Task {
  const { flags, kube, informers, namespace, recorder, metrics, clock, log } = platform
  return new EndpointRemover({
    kube: kube.within(REQUEST_MS),
    states: informers.of(configurationStates),
    services: informers.of(services, { whole: true }),
    slices: further.of(endpointSlices, { labelSelector: MANAGED_BY_KUBERNETES, project: onlyEndpoints }),
    namespace,
    lbClass: flags['lb-class'],
    recorder,
    metrics,
    clock,
    log,
  })
}
