/** Runs the events of one cluster, and writes the result of each. run.ts starts it on the cluster's client. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { startUpstreamFirewall } from '../framework/faults/upstream-firewall.ts'
import { kube, plan } from '../framework/kubernetes/cluster.ts'
import { requestCpuIn } from '../framework/kubernetes/installation.ts'
import { keepLogs, saveLogs } from '../framework/kubernetes/logs.ts'
import { onAllMachines } from '../framework/kubernetes/machine.ts'
import type { ComparedCluster } from './clusters.ts'
import { EVENTS, type EventName, WHOLE_OUTAGE_SECONDS } from './events.ts'
import { Experiment } from './experiment.ts'
import { MEMBERLIST_PORTS, namespaceOf } from './installations.ts'
import { type EventResult, INSTALLATIONS, SERVICES } from './results.ts'
import { rowsOf } from './table.ts'

const cluster: ComparedCluster = JSON.parse(process.env.TEST_CLUSTER!)
const [output = '', shortageMs] = process.argv.slice(2)
const experiment = new Experiment(cluster.services ?? SERVICES)

async function resultOf(event: EventName): Promise<EventResult> {
  const lasting = cluster.hasIngress ? { ...EVENTS[event], maxSeconds: WHOLE_OUTAGE_SECONDS } : EVENTS[event]
  try {
    return { cluster: cluster.name, event, phases: await experiment.measure(lasting, Number(shortageMs)) }
  } catch (error) {
    return { cluster: cluster.name, event, phases: [], error: (error as Error).message }
  }
}

keepLogs()
try {
  if (cluster.hidesProxyHealth) await onAllMachines(machine => machine.bindProxyHealth('127.0.0.1'))
  if (cluster.hasFirewall)
    await startUpstreamFirewall(plan, { memberlistPorts: MEMBERLIST_PORTS, controlPlane: plan.nodes[0]!.address })
  // `ha` stands for what the installer gives a cluster that has room, and its manifests have no CPU request.
  for (const installation of INSTALLATIONS)
    if (cluster.fillsMachine || (installation === 'ha' && !cluster.lacksRequests))
      await requestCpuIn(namespaceOf(installation))
  await experiment.start(cluster)
  for (const event of cluster.events) {
    const since = new Date()
    const result = await resultOf(event)
    const folder = join(output, event)
    mkdirSync(folder, { recursive: true })
    writeFileSync(join(folder, 'result.json'), JSON.stringify(result))
    saveLogs(folder, since)
    console.log(rowsOf(result).join('\n'))
  }
} finally {
  await experiment.stop()
  kube.connection.close()
}
