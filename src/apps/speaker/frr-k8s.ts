/** METALLB_BGP_TYPE=frr-k8s: frr-k8s runs BGP, and the speaker writes the FRRConfiguration of its node. */
import { Informers } from '../../adapters/kube/index.ts'
import { bgpSessionStates, frrConfigurations, frrNodeStates, nodes } from '../../api/index.ts'
import { configurationName, FrrK8sDaemon, FrrK8sReports, FrrK8sSessions } from '../../control/speaker/frr-k8s/index.ts'
import { labelValue } from '../../core/kubernetes/labels.ts'
import type { Task } from '../../ports/index.ts'
import type { ComposeBackend } from './bgp-backend.ts'
import { keepOf } from './caches.ts'
import { warnWithoutEffect } from './without-effect.ts'

const WITHOUT_EFFECT = {
  'bgp-listen-port': 'frr-k8s runs BGP',
  'bgp-shutdown-grace': 'frr-k8s continues to announce when the speaker stops',
  'frrk8s-metric-names': 'frr-k8s exports these metrics',
}

export const composeFrrK8s: ComposeBackend = (platform, routes) => {
  const { flags, kube, recorder, namespace, clock, random, log, informers } = platform
  warnWithoutEffect({ flags, log }, 'frr-k8s', WITHOUT_EFFECT)
  const node = flags['node-name']
  const frrNamespace = flags['frrk8s-namespace'] || namespace
  const secretPassThrough = flags['frrk8s-secret-passthrough']
  // Upstream's Role does not grant permission to read these. The speaker also works without them, so it does not wait
  // for them.
  const further = new Informers({ client: kube, clock, random, log })
  const reports = new FrrK8sReports({
    node,
    sessions: further.of(bgpSessionStates, {
      namespace: frrNamespace,
      labelSelector: `frrk8s.metallb.io/node=${labelValue(node)}`,
    }),
    nodeStates: further.of(frrNodeStates, { fieldSelector: `metadata.name=${node}` }),
  })
  const reading: Task = {
    name: 'reports of frr-k8s',
    start: () => further.start(),
    stop: () => further.stop(),
  }
  const backend = new FrrK8sSessions({
    node,
    namespace,
    frrNamespace,
    secretPassThrough,
    routes,
    reports,
    kube,
    recorder,
    clock,
    log,
    nodes: informers.of(nodes, { project: keepOf.node }),
    configurations: informers.of(frrConfigurations, {
      namespace: frrNamespace,
      fieldSelector: `metadata.name=${configurationName(node)}`,
      whole: true,
    }),
  })
  const daemon = new FrrK8sDaemon({ reports, kube, clock, log })
  return {
    backend,
    parse: { mode: 'frr-k8s', secretPassThrough },
    tasks: [reading, backend],
    daemon,
    frrK8s: daemon,
    onRefusal: listener => backend.onRefusal(listener),
  }
}
