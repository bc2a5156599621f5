/** One run on a testbed: sets up the workload, injects the faults, and writes history and logs into a folder. */
import { appendFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { type PodResource, pods, validatingWebhookConfigurations } from '../../src/api/index.ts'
import { Host } from '../../src/lab/index.ts'
import { controllerFlags, NODES, type Options, type Scenario, speakerFlags } from '../framework/faults/scenario.ts'
import { boundMs } from '../framework/guarantees/bounds.ts'
import type { Header, Recorder, WatchedService } from '../framework/guarantees/history.ts'
import { sysctl } from '../framework/lab/commands.ts'
import { prepareRouter } from '../framework/routers/bgp-router.ts'
import { Bird } from '../framework/routers/bird.ts'
import { startTestbed, type Testbed } from '../framework/testbed/index.ts'
import { until } from '../framework/until.ts'
import { CpuLimit } from './cpu-limit.ts'
import { startRecording } from './record/index.ts'
import { runsSpeaker } from './record/speakers.ts'
import { restorePods, runSchedule } from './schedule.ts'
import { configuration, pod, routerConfig, SERVICES, service, UNCHECKED } from './workload.ts'

export const HISTORY_FILE = 'history.jsonl'
const HEALTH_PORTS = [10_256, ...SERVICES.flatMap(({ healthCheckNodePort }) => healthCheckNodePort ?? [])]
/** With a CPU limit, these make a pass over the Services last many periods. Nobody watches them. */
const EXTRA_SERVICES = Array.from({ length: 30 }, (_, i) =>
  service({ name: `extra-${i}`, protocol: 'layer2', policy: 'Cluster' }),
)

export interface Experiment extends Scenario {
  readonly command: string
  readonly folder: string
  /** The name of the lab, if the run needs one. */
  readonly name: string
  /** The CPU limit of each speaker, from the beginning of the history. Only in the lab. */
  readonly millicores?: number
}

export async function runExperiment({
  command,
  folder,
  options,
  schedule,
  name,
  millicores,
}: Experiment): Promise<void> {
  const file = join(folder, HISTORY_FILE)
  const record: Recorder = event => appendFileSync(file, `${JSON.stringify({ at: Date.now(), ...event })}\n`)
  await using stack = new AsyncDisposableStack()
  const cpuLimit = millicores === undefined ? undefined : stack.use(new CpuLimit(millicores))
  const testbed = await startTestbed({
    name,
    speakerFlags: speakerFlags(options),
    controllerFlags: controllerFlags(options),
    components: [
      ...(options.keepConnections ? (['keep-connections'] as const) : []),
      ...(options.fastEndpointRemoval ? (['fast-endpoint-removal'] as const) : []),
    ],
    sysNice: cpuLimit === undefined, // a limit does not apply to real-time threads
    notReadyAfterMs: 20_000,
    healthPorts: { ports: HEALTH_PORTS, areOpen: options.hasHealthPort },
    onSpeakerReplaced: node => record({ kind: 'speaker', node, state: 'replaced' }),
  })
  stack.defer(() => testbed.close().finally(() => testbed.kube.connection.close()))
  stack.defer(() => testbed.saveLogs(folder))
  stack.adopt(await startRouter(testbed, options, folder), router => router.stop())
  const header: Header = {
    command,
    options,
    services: await deploy(testbed, options),
    apiNode: testbed.controls.apiNode,
  }
  if (cpuLimit !== undefined) await testbed.apply(EXTRA_SERVICES)
  const first = await waitForStatus(testbed)
  if (!first.isClean) throw new Error(`the status is not clean before the first fault:\n${first.output}`)

  writeFileSync(file, `${JSON.stringify(header)}\n`)
  stack.use(await startRecording(testbed, header.services, record, (node, pid) => cpuLimit?.apply(node, pid)))
  await sleep(boundMs('established') + 1000)
  await runSchedule(testbed, schedule, record)
  // A Pod that has crashed several times waits for minutes, which is kubelet's decision.
  await until(() => testbed.plan.nodes.every(runsSpeaker), 'a speaker to run on each node')
  await testbed.rolledOut()
  // What the last faults have left behind needs this time to exceed its bound.
  const exemptMs = schedule.slice(-3).some(({ kind }) => kind === 'node-renumbered') ? boundMs('renumbered') : 0
  await sleep(exemptMs + boundMs('served') + 1000)
  await restorePods(testbed)
  record({ kind: 'status', ...(await waitForStatus(testbed)) })
  record({ kind: 'end' })
}

async function startRouter({ plan }: Testbed, options: Options, folder: string): Promise<Bird> {
  const router = new Host(plan.router)
  await prepareRouter({ router })
  await sysctl(router, 'net.ipv6.fib_multipath_hash_policy=1')
  const bird = new Bird({ netns: router.netns, config: routerConfig(plan, options, join(folder, 'router.log')) })
  await bird.start()
  return bird
}

async function deploy(testbed: Testbed, options: Options): Promise<WatchedService[]> {
  const { kube, plan } = testbed
  await testbed.apply(NODES.flatMap(node => [pod(`web-${node}`, 'Cluster', node), pod(`local-${node}`, 'Local', node)]))
  await testbed.apply(configuration(plan, options))
  await exemptFromWebhooks(testbed)
  const watched: WatchedService[] = []
  // One after the other, so that each run has the same addresses, and so the same owners.
  for (const planned of SERVICES) {
    await testbed.apply([service(planned)])
    watched.push({ ...planned, addresses: await testbed.addressesOf(planned.name) })
  }
  const isReady = ({ status }: PodResource) =>
    status?.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True')
  await until(async () => (await kube.list(pods, { namespace: 'default' })).every(isReady), 'the Pods to be ready')
  await testbed.rolledOut()
  return watched
}

async function exemptFromWebhooks({ kube }: Testbed): Promise<void> {
  const value = { matchExpressions: [{ key: UNCHECKED, operator: 'DoesNotExist' }] }
  for (const { metadata, webhooks = [] } of await kube.list(validatingWebhookConfigurations)) {
    const body = webhooks.map((_, i) => ({ op: 'add', path: `/webhooks/${i}/objectSelector`, value }))
    await kube.patch(validatingWebhookConfigurations, metadata, { type: 'json', body })
  }
}

async function waitForStatus(testbed: Testbed): Promise<{ isClean: boolean; output: string }> {
  const timeout = `--timeout=${boundMs('clean-status') / 1000}s`
  const { code, stdout, stderr } = await testbed.metallbctl('status', '--wait', timeout)
  return { isClean: code === 0, output: stdout + stderr }
}
