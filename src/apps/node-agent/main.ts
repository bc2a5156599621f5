/**
 * `metallb return-path`: all that needs NET_ADMIN. It sends the replies of Services to the router that the request came
 * from, and passes the packets of open connections to the node that has them. Either works without the other.
 */

import { LinuxNodeNetwork } from '../../adapters/linux/index.ts'
import { LinuxPassing, openLinkSocket } from '../../adapters/linux/keep-connections/index.ts'
import { LinuxReturnPath } from '../../adapters/linux/return-path/index.ts'
import { systemPortProbe } from '../../adapters/system/port-probe.ts'
import { bgpPeers, LOAD_BALANCERS, nodes, type ServiceResource, services } from '../../api/index.ts'
import { KeepConnections } from '../../control/node-agent/keep-connections/index.ts'
import { ReturnPathController, RuleRemoval } from '../../control/node-agent/return-path/index.ts'
import { findClashes, parseReservation, type Reservation } from '../../core/return-path/index.ts'
import { CONNECTIONS_PATH, type Task } from '../../ports/index.ts'
import { type Composition, checkPort, type Daemon, Fatal, type Platform, runDaemon } from '../daemon.ts'
import { type NodeAgentFlags, nodeAgentFlags } from './flags.ts'

const returnPath: Daemon<typeof nodeAgentFlags> = {
  name: 'return-path',
  flags: nodeAgentFlags,
  probeHost: '127.0.0.1',
  check(flags) {
    reservationOf(flags)
    checkPort('keep-connections-port', flags['keep-connections-port'])
    if (flags['node-name'] === '')
      throw new Fatal({ op: 'startup', msg: 'must specify --node-name or METALLB_NODE_NAME' })
  },
  compose,
}

function reservationOf(flags: NodeAgentFlags): Reservation {
  try {
    return parseReservation(flags['mark-mask'], flags['first-table'], flags['rule-priority'])
  } catch (error) {
    throw new Fatal({ op: 'startup', msg: (error as Error).message })
  }
}

async function compose(platform: Platform<NodeAgentFlags>): Promise<Composition> {
  const { flags, log, metrics, recorder, informers, namespace, kube, clock } = platform
  const { 'node-name': node, 'keep-connections-port': port } = flags
  const reservation = reservationOf(flags)
  const network = new LinuxNodeNetwork()
  const kernels = openKernels(flags, reservation, network)
  const shared = {
    node,
    lbClass: flags['lb-class'],
    log,
    metrics,
    recorder,
    clock,
    network,
    services: informers.of(services, { optionalFieldSelector: LOAD_BALANCERS, project: addressFields }),
    nodes: informers.of(nodes, { fieldSelector: `metadata.name=${node}` }),
  }
  const pod = { namespace, name: platform.pod.name }
  const remove = () => {
    kernels.passing.remove()
    kernels.returnPath.remove()
  }
  const tasks: Task[] = [new RuleRemoval({ ...shared, pod, kube, kernel: { remove } })]
  if (flags['return-path']) {
    const peers = informers.of(bgpPeers, { namespace })
    tasks.push(new ReturnPathController({ ...shared, reservation, peers, kernel: kernels.returnPath }))
  }
  if (port === 0) return { tasks }
  const socket = await openLinkSocket(port).catch(error => {
    throw new Fatal({ op: 'startup', error, msg: `cannot open UDP port ${port} (--keep-connections-port)` })
  })
  const keeping = new KeepConnections({ ...shared, socket, port, portProbe: systemPortProbe, kernel: kernels.passing })
  const count = async () => ({ body: `${JSON.stringify(await keeping.connections())}\n`, type: 'application/json' })
  return { tasks: [...tasks, keeping], probeRoutes: { [CONNECTIONS_PATH]: count } }
}

interface Kernels {
  readonly returnPath: LinuxReturnPath
  readonly passing: LinuxPassing
}

/**
 * Removes the rules of the previous process that this one will not look after.
 * @throws Fatal if another program uses a part of the reservation
 */
function openKernels(flags: NodeAgentFlags, reservation: Reservation, network: LinuxNodeNetwork): Kernels {
  const { 'return-path': routesReplies, 'keep-connections-port': port } = flags
  let clashes: string[]
  try {
    const returnPath = new LinuxReturnPath(reservation, network)
    const passing = new LinuxPassing(port)
    clashes = routesReplies ? findClashes(reservation, returnPath.foreignUses()).map(({ message }) => message) : []
    if (clashes.length > 0 || !routesReplies) returnPath.remove()
    if (clashes.length > 0 || port === 0) passing.remove()
    if (clashes.length === 0) return { returnPath, passing }
  } catch (error) {
    throw new Fatal({
      op: 'startup',
      error,
      msg: 'the return path needs the capability NET_ADMIN and a kernel with nftables',
    })
  }
  throw new Fatal({
    op: 'startup',
    error: clashes.join('; '),
    msg: 'another program uses the same marks, tables or priorities',
  })
}

function addressFields({
  metadata: { name, namespace, uid, resourceVersion },
  spec,
  status,
}: ServiceResource): ServiceResource {
  return {
    metadata: { name, namespace, uid, resourceVersion },
    spec: { type: spec?.type, loadBalancerClass: spec?.loadBalancerClass },
    status: { loadBalancer: status?.loadBalancer },
  }
}

export const main = (args: readonly string[]): Promise<number> => runDaemon(returnPath, args)
