/** Records a history from outside: the wire, the client, the router's routes, the API objects and the processes. */
import type { ChildProcess } from 'node:child_process'
import { createInterface } from 'node:readline'
import { Informers, type KubeClient } from '../../../src/adapters/kube/index.ts'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { systemRandom } from '../../../src/adapters/system/random.ts'
import { endpointSlices, pods, SERVICE_NAME_LABEL, type ServiceResource, services } from '../../../src/api/index.ts'
import { Host, ip, type NodePlan, type Plan } from '../../../src/lab/index.ts'
import { silent } from '../../../src/ports/index.ts'
import { addressesOf } from '../../framework/faults/network.ts'
import { NODES } from '../../framework/faults/scenario.ts'
import { onlyChanges, type Recorder, type WatchedService } from '../../framework/guarantees/history.ts'
import type { Testbed } from '../../framework/testbed/testbed.ts'
import { clientBehindRouter, repeatResolution } from '../../framework/traffic/connections/index.ts'
import { NAMESPACE, SERVICES } from '../workload.ts'
import type { ClientSetup } from './client.ts'
import { type SpeakerListener, watchSpeaker } from './speakers.ts'

/** Replies on the client's own interface would refresh its ARP table, and hide a missing gratuitous ARP. */
const PROBE_LINK = { index: 100, mac: '02:00:00:00:00:03' }

export async function startRecording(
  { plan, kube }: Testbed,
  watched: readonly WatchedService[],
  record: Recorder,
  onSpeakerStart: SpeakerListener,
): Promise<AsyncDisposable> {
  const stack = new AsyncDisposableStack()
  const informers = watchObjects(kube, record)
  stack.defer(() => informers.stop())
  stack.use(watchRoutes(plan, record))
  stack.use(await startClient(plan, watched, record))
  const addresses = watched.flatMap(service => service.addresses)
  const holder = [process.execPath, `${import.meta.dirname}/open-connections.ts`, ...addresses]
  stack.use(follow((await clientBehindRouter(plan)).start(holder), line => record(JSON.parse(line))))
  stack.defer(repeatResolution(plan, addresses))
  for (const node of plan.nodes) stack.use(watchSpeaker(node, record, onSpeakerStart))
  return stack
}

function assignedTo({ status }: ServiceResource): string[] {
  return (status?.loadBalancer?.ingress ?? []).flatMap(({ ip }) => ip ?? [])
}

/** A history without one of its sources would break no guarantee, so the end of the program ends the run. */
function follow(child: ChildProcess, onLine: (line: string) => void): ChildProcess {
  createInterface(child.stdout!).on('line', onLine)
  child.stderr!.pipe(process.stderr)
  return child.on('exit', code => {
    if (code !== null && !child.killed)
      throw new Error(`a recorder ended with code ${code}: ${child.spawnargs.join(' ')}`)
  })
}

async function startClient(plan: Plan, watched: readonly WatchedService[], record: Recorder): Promise<ChildProcess> {
  await ip(plan.client.netns, [
    `link add probe link eth0 index ${PROBE_LINK.index} address ${PROBE_LINK.mac} type macvlan`,
    'link set dev probe arp off allmulticast on addrgenmode none',
    'link set dev probe up',
  ])
  const setup: ClientSetup = {
    link: PROBE_LINK,
    services: watched,
    nodeByMac: Object.fromEntries(plan.nodes.map(({ mac, name }) => [mac, name])),
  }
  const argv = [process.execPath, `${import.meta.dirname}/client.ts`, JSON.stringify(setup)]
  return follow(new Host(plan.client).start(argv), line => record(JSON.parse(line)))
}

/** The kernel reports IPv6 next hops one by one, so each change leads to reading the whole table. */
const PRINT_ROUTES = `show() { echo $(ip -oneline route show table all proto bird | tr '\\n' ';'); }
exec 3< <(exec setpriv --pdeathsig KILL ip -oneline monitor route)
while show; do read -t 5 -u 3; while read -t 0.02 -u 3; do :; done; done`

function watchRoutes({ router, nodes }: Plan, record: Recorder): ChildProcess {
  const recordChange = onlyChanges(record)
  const known = new Set<string>()
  const nextHops = (node: NodePlan) => [...addressesOf(node), node.address6]
  return follow(new Host(router).start(['bash', '-c', PRINT_ROUTES]), line => {
    const routes = (line.match(/[^;]+/g) ?? []).map(route => route.trim().split(' '))
    for (const [address] of routes) known.add(address!)
    for (const address of known) {
      const words = routes.filter(([first]) => first === address).flat()
      const via = nodes.filter(node => nextHops(node).some(hop => words.includes(hop)))
      recordChange(address, { kind: 'announcers', address, nodes: via.map(({ name }) => name) })
    }
  })
}

function watchObjects(client: KubeClient, record: Recorder): Informers {
  const informers = new Informers({ client, clock: systemClock, random: systemRandom, log: silent })
  const recordChange = onlyChanges(record)
  informers.of(services, { namespace: 'default' }).subscribe(({ kind, object }) => {
    const { name: service, deletionTimestamp } = object.metadata
    if (kind === 'deleted' || deletionTimestamp) recordChange(service, { kind: 'deleted', service })
    else recordChange(service, { kind: 'assigned', service, addresses: assignedTo(object) })
  })
  const slices = informers.of(endpointSlices, { namespace: 'default' })
  slices.subscribe(() => {
    for (const { name: service } of SERVICES) {
      const own = slices.list().filter(({ metadata }) => metadata.labels?.[SERVICE_NAME_LABEL] === service)
      const slicesWith = (node: string) =>
        own.filter(({ endpoints }) => endpoints?.some(each => each.nodeName === node && each.conditions?.ready))
      const nodes = NODES.filter(node => new Set(slicesWith(node).map(({ addressType }) => addressType)).size === 2)
      recordChange(`endpoints ${service}`, { kind: 'endpoints', service, nodes })
    }
  })
  informers.of(pods, { namespace: NAMESPACE, labelSelector: 'component=speaker' }).subscribe(({ object }) => {
    const { name, deletionTimestamp } = object.metadata
    const node = object.spec?.nodeName
    if (deletionTimestamp && node) recordChange(name, { kind: 'speaker', node, state: 'replaced' })
  })
  informers.start()
  return informers
}
