/** The speaker's real check of kube-proxy, on a simulated machine. */
import { nodes, services } from '../../api/kubernetes/index.ts'
import { ForwardingCheck } from '../../control/speaker/forwarding/index.ts'
import type { NodeReport } from '../../core/announcement/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { type Membership, silent } from '../../ports/index.ts'
import { FakeRecorder } from '../fake-kube.ts'
import { FakeMetrics } from '../fake-metrics.ts'
import type { HealthAnswer } from './kube-proxy.ts'
import type { KubeView } from './kube-view.ts'
import type { Process } from './process.ts'

export interface ForwardingOptions {
  readonly node: string
  readonly kube: KubeView
  readonly failed: () => void
}

export function composeForwarding(
  { node, kube, failed }: ForwardingOptions,
  health: () => HealthAnswer,
  membership: Membership,
  process: Process,
): ForwardingCheck {
  let previous: NodeReport['forwarding'] = 'failed'
  return new ForwardingCheck({
    node,
    target: { address: parseAddress('127.0.0.1')!, port: 10_256 },
    drainCordoned: false,
    get: () => new Promise(resolve => process.after(0, () => resolve(health()))),
    membership: {
      reports: () => membership.reports(),
      isCutOff: () => membership.isCutOff(),
      isSettled: () => membership.isSettled(),
      subscribe: listener => membership.subscribe(listener),
      report: report => {
        if (report.forwarding === 'failed' && previous !== 'failed') failed()
        previous = report.forwarding
        membership.report(report)
      },
    },
    sessions: { downPeers: () => [] },
    services: kube.informer(services),
    nodes: kube.informer(nodes),
    recorder: new FakeRecorder(),
    metrics: new FakeMetrics(),
    clock: process,
    log: silent,
  })
}
