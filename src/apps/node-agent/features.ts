/** Builds the features of the node agent. Each works without the others. */
import { LinuxAvoidance } from '../../adapters/linux/avoid-dead-nodes/index.ts'
import { InterfaceList, LinuxNodeNetwork } from '../../adapters/linux/index.ts'
import { LinuxPassing, openLinkSocket } from '../../adapters/linux/keep-connections/index.ts'
import { LinuxPing } from '../../adapters/linux/ping/index.ts'
import { LinuxReturnPath } from '../../adapters/linux/return-path/index.ts'
import { systemPortProbe } from '../../adapters/system/port-probe.ts'
import { openUdp } from '../../adapters/system/udp.ts'
import {
  AGENT_KEEPING_PATH,
  AGENT_RULES_PATH,
  agentKeeping,
  bgpAdvertisements,
  bgpPeers,
  endpointSlices,
  HEADLESS_LABEL,
  ipAddressPools,
  nodes,
} from '../../api/index.ts'
import { AvoidDeadNodes } from '../../control/node-agent/avoid-dead-nodes/index.ts'
import { type FeatureName, type FeatureOptions, kernelProblem } from '../../control/node-agent/index.ts'
import { KeepConnections, withoutRules } from '../../control/node-agent/keep-connections/index.ts'
import { Ping } from '../../control/node-agent/ping/index.ts'
import { ReturnPathController } from '../../control/node-agent/return-path/index.ts'
import { onlyAddresses } from '../../control/shared/cluster-use/index.ts'
import { NOTICE } from '../../control/shared/node-verdict/index.ts'
import { findClashes, parseReservation, type Reservation } from '../../core/return-path/index.ts'
import { CONNECTIONS_PATH } from '../../ports/index.ts'
import { type Composition, Fatal, type Platform } from '../daemon.ts'
import { keepOf } from './caches.ts'
import type { NodeAgentFlags } from './flags.ts'

type AgentPlatform = Platform<NodeAgentFlags>

export interface AgentFeature {
  readonly name: FeatureName
  readonly isEnabled: boolean
  readonly kernel: { remove(): void }
  /** Rejects if the feature cannot work on this node. */
  compose(options: FeatureOptions): Promise<Composition>
}

export const FEATURES = [returnPath, keepConnections, avoidDeadNodes, ping]

const network = new LinuxNodeNetwork()

/** @throws Fatal */
export function reservationOf(flags: NodeAgentFlags): Reservation {
  try {
    return parseReservation(flags['mark-mask'], flags['first-table'], flags['rule-priority'])
  } catch (error) {
    throw new Fatal({ op: 'startup', msg: (error as Error).message })
  }
}

export const asJson = (value: unknown) => ({ body: `${JSON.stringify(value)}\n`, type: 'application/json' })

function returnPath({ flags, informers, namespace }: AgentPlatform): AgentFeature {
  const reservation = reservationOf(flags)
  const kernel = new LinuxReturnPath(reservation, network)
  return {
    name: 'returnPath',
    isEnabled: flags['return-path'],
    kernel,
    async compose(options) {
      const clashes = findClashes(reservation, kernel.foreignUses()).map(({ message }) => message)
      const msg = 'another program uses the same marks, tables or priorities'
      if (clashes.length > 0) throw new Fatal({ op: 'startup', error: clashes.join('; '), msg })
      const peers = informers.of(bgpPeers, { namespace })
      return { tasks: [new ReturnPathController({ ...options, network, reservation, peers, kernel })] }
    },
  }
}

function keepConnections({ flags }: AgentPlatform): AgentFeature {
  const port = flags['keep-connections-port']
  const kernel = new LinuxPassing(port)
  return {
    name: 'keepConnections',
    isEnabled: port !== 0,
    kernel,
    async compose(options) {
      const socket = await openLinkSocket(port).catch(error => {
        throw new Fatal({ op: 'startup', error, msg: `cannot open UDP port ${port} (--keep-connections-port)` })
      })
      const refusal = tryRules(kernel, options)
      if (refusal !== undefined) {
        const unknown = async () => asJson({ unknown: refusal })
        const probeRoutes = {
          [CONNECTIONS_PATH]: unknown,
          [AGENT_KEEPING_PATH]: async () => asJson(agentKeeping(refusal)),
        }
        return { tasks: [withoutRules(socket)], probeRoutes }
      }
      const keeping = new KeepConnections({
        ...options,
        network,
        interfaces: new InterfaceList(),
        socket,
        port,
        portProbe: systemPortProbe,
        kernel,
      })
      const connections = async () => {
        const { kind, message } = options.dataPlane.current()
        return asJson(kind === 'netfilter' ? await keeping.connections() : { unknown: message })
      }
      const state = async (query: URLSearchParams) => {
        if (query.get('known')) await keeping.whenKeepingDiffers(query.get('known') === 'true')
        return asJson(agentKeeping(keeping.whyNotKeeping()))
      }
      const rules = async (query: URLSearchParams) => {
        await keeping.updateRules(query.get('after') === 'return' ? 'return' : 'move')
        return { body: 'ok' }
      }
      const probeRoutes = { [CONNECTIONS_PATH]: connections, [AGENT_KEEPING_PATH]: state, [AGENT_RULES_PATH]: rules }
      return { tasks: [keeping], probeRoutes }
    },
  }
}

function avoidDeadNodes({ flags, informers }: AgentPlatform): AgentFeature {
  const port = flags['avoid-dead-nodes-port']
  const kernel = new LinuxAvoidance(port)
  return {
    name: 'avoidDeadNodes',
    isEnabled: port !== 0,
    kernel,
    async compose(options) {
      kernel.remove() // the speaker repeats its verdicts
      if (tryRules(kernel, options) !== undefined) return { tasks: [] }
      const socket = await openUdp({ address: NOTICE.agentAddress, port }).catch(error => {
        throw new Fatal({ op: 'startup', error, msg: `cannot open UDP port ${port} (--avoid-dead-nodes-port)` })
      })
      const slices = informers.of(endpointSlices, {
        labelSelector: `!${HEADLESS_LABEL}`,
        project: keepOf.endpointSlice,
      })
      return { tasks: [new AvoidDeadNodes({ ...options, socket, port, slices, watches: informers, kernel })] }
    },
  }
}

function ping({ flags, informers, namespace }: AgentPlatform): AgentFeature {
  const kernel = new LinuxPing()
  return {
    name: 'ping',
    isEnabled: flags.ping,
    kernel,
    async compose(options) {
      const pools = informers.of(ipAddressPools, { namespace })
      const advertisements = informers.of(bgpAdvertisements, { namespace })
      const allNodes = informers.of(nodes, { project: onlyAddresses })
      return {
        tasks: [new Ping({ ...options, interfaces: new InterfaceList(), allNodes, pools, advertisements, kernel })],
      }
    },
  }
}

/** If the kernel refuses the rules, this reports the problem and returns its message. */
function tryRules(kernel: { test(): void; remove(): void }, { problems }: FeatureOptions): string | undefined {
  try {
    kernel.test()
    return undefined
  } catch (error) {
    kernel.remove()
    const problem = kernelProblem(error)
    problems.update([problem])
    return problem.message
  }
}
