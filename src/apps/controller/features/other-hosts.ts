/** Keeps the gateways and addresses that speakers report from being assigned automatically. */
import { services } from '../../../api/index.ts'
import { FirstReports, ReportedAddresses } from '../../../control/controller/other-hosts/index.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'

export function otherHosts(context: ControllerContext): ControllerFeature {
  const { flags, kube, informers, states, clusterUse, namespace, metrics, clock, log } = context
  const reported = new ReportedAddresses({
    states,
    services: informers.of(services, { whole: true }),
    clusterUse,
    namespace,
    lbClass: flags['lb-class'],
    metrics,
    clock,
  })
  metrics.onScrape(() => reported.updateMetrics())
  const first = new FirstReports({ states, kube, namespace, clock, log })
  return { tasks: { afterConfig: [reported, first] }, prepared: first.done }
}
