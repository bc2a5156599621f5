/** `metallb return-path`: sends the replies of Services to the router that the request came from. */
import { LinuxNodeNetwork } from '../../adapters/linux/index.ts'
import { LinuxReturnPath } from '../../adapters/linux/return-path/index.ts'
import { bgpPeers, LOAD_BALANCERS, nodes, type ServiceResource, services } from '../../api/index.ts'
import { ReturnPathController, RuleRemoval } from '../../control/speaker/return-path/index.ts'
import { findClashes, parseReservation, type Reservation } from '../../core/return-path/index.ts'
import { type Composition, type Daemon, Fatal, type Platform, runDaemon } from '../daemon.ts'
import { type ReturnPathFlags, returnPathFlags } from './flags.ts'

const returnPath: Daemon<typeof returnPathFlags> = {
  name: 'return-path',
  flags: returnPathFlags,
  probeHost: '127.0.0.1',
  check(flags) {
    reservationOf(flags)
    if (flags['node-name'] === '')
      throw new Fatal({ op: 'startup', msg: 'must specify --node-name or METALLB_NODE_NAME' })
  },
  compose,
}

function reservationOf(flags: ReturnPathFlags): Reservation {
  try {
    return parseReservation(flags['mark-mask'], flags['first-table'], flags['rule-priority'])
  } catch (error) {
    throw new Fatal({ op: 'startup', msg: (error as Error).message })
  }
}

function compose(platform: Platform<ReturnPathFlags>): Composition {
  const { flags, log, metrics, recorder, informers, namespace, kube, clock } = platform
  const { 'node-name': node, 'lb-class': lbClass } = flags
  const reservation = reservationOf(flags)
  const network = new LinuxNodeNetwork()
  const kernel = openKernel(reservation, network)
  const ownNode = informers.of(nodes, { fieldSelector: `metadata.name=${node}` })
  const controller = new ReturnPathController({
    node,
    lbClass,
    log,
    metrics,
    recorder,
    clock,
    reservation,
    network,
    kernel,
    services: informers.of(services, { optionalFieldSelector: LOAD_BALANCERS, project: addressFields }),
    nodes: ownNode,
    peers: informers.of(bgpPeers, { namespace }),
  })
  const pod = { namespace, name: platform.pod.name }
  const removal = new RuleRemoval({ node, pod, nodes: ownNode, kernel, kube, clock, log })
  return { tasks: [removal, controller] }
}

/** @throws Fatal if another program uses a part of the reservation */
function openKernel(reservation: Reservation, network: LinuxNodeNetwork): LinuxReturnPath {
  let clashes: string[]
  try {
    const kernel = new LinuxReturnPath(reservation, network)
    clashes = findClashes(reservation, kernel.foreignUses()).map(({ message }) => message)
    if (clashes.length === 0) return kernel
    kernel.remove() // the rules of the previous process would otherwise stay for good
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
