/** The speaker that is shipped, on a simulated node. */

import { parseFlags } from '../../../src/apps/flags.ts'
import { composeSpeaker, type Speaker } from '../../../src/apps/speaker/compose.ts'
import { deadNodes } from '../../../src/apps/speaker/features/dead-nodes.ts'
import { forwardingCheck } from '../../../src/apps/speaker/features/forwarding.ts'
import { agentKeeping } from '../../../src/apps/speaker/features/node-agent.ts'
import { statuses } from '../../../src/apps/speaker/features/statuses.ts'
import { speakerFlags as flagSpecs, readDuration, type SpeakerFlags } from '../../../src/apps/speaker/flags.ts'
import type { Host } from '../../../src/apps/speaker/platform.ts'
import { NativeSessions } from '../../../src/control/speaker/bgp/index.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import type { Heartbeats, PortProbe, StreamPort, Task } from '../../../src/ports/index.ts'
import { speakersBy } from '../../../src/protocols/heartbeat/index.ts'
import { SimulatedHeartbeats } from '../../../src/testing/speaker/simulated-heartbeats.ts'
import { speakerFlags } from '../../framework/faults/scenario.ts'
import type { ApiClient } from '../kubernetes/api-client.ts'
import { NAMESPACE } from '../kubernetes/objects.ts'
import { addressOf } from '../network/plan.ts'
import { admittingReplies } from '../network/stateful-firewall.ts'
import type { Process } from '../process.ts'
import { UNOBSERVED, type World } from '../world.ts'
import type { KubeProxy } from './kube-proxy.ts'
import { Layer2Thread } from './layer2-thread.ts'
import type { NodeAgent } from './node-agent.ts'

export interface SpeakerSurroundings {
  readonly world: World
  readonly node: string
  readonly podUid: string
  readonly process: Process
  readonly api: ApiClient
  readonly kubeProxy: KubeProxy
  readonly agent: NodeAgent
  readonly portProbe: PortProbe
  /** In addition to those of the setup. */
  readonly flags: readonly string[]
}

export interface SpeakerProgram {
  readonly tasks: readonly Task[]
  readonly thread: Layer2Thread
  /** Absent in upstream's speaker. */
  readonly ours?: Speaker
}

/** The ports of kube-proxy are above, those of memberlist and BGP below. */
const FIRST_LOCAL_PORT = 10_000

export function buildSpeaker(surroundings: SpeakerSurroundings): SpeakerProgram {
  const { world, node, podUid, process, api, agent, portProbe } = surroundings
  const flags = flagsOf(surroundings)
  const common = { ...UNOBSERVED, namespace: NAMESPACE, clock: process, random: world.dice, log: world.logOf(node) }
  const streams = streamsOf(surroundings, flags['node-agent-port'])
  let heartbeats: SimulatedHeartbeats | undefined
  let thread: Layer2Thread | undefined
  const host: Host = {
    streams,
    portProbe,
    excludes: () => false,
    openUdp: async ({ address, port }) =>
      address === '127.0.0.1' ? agent.querySocket(process) : world.network.open(process, address, port),
    createHeartbeats(options) {
      heartbeats = heartbeatsOf(surroundings, options)
      heartbeats.watch(() => thread!.act())
      return seenFromMainThread(heartbeats, process)
    },
    createResponder(timing) {
      thread = new Layer2Thread(world, node, process, timing, heartbeats && speakersBy(() => heartbeats!.evidence()))
      return thread.client
    },
    createBgp(routes, interfaces) {
      const shutdownGraceMs = readDuration(flags, 'bgp-shutdown-grace')
      const backend = new NativeSessions({ ...common, node, streams, interfaces, shutdownGraceMs }, routes)
      return { backend, parse: { mode: 'native' }, tasks: [] }
    },
    restart() {
      throw new Error(`the speaker of ${node} restarts itself, although its address is the same`)
    },
  }
  // Status objects decide nothing, unless the controller makes its records of them.
  const features = [deadNodes, agentKeeping, forwardingCheck, ...(world.setup.noFailBack ? [statuses] : [])]
  const pod = { name: `speaker-${node}`, uid: podUid, account: 'speaker' }
  const ours = composeSpeaker({ ...common, flags, pod, kube: api.kube, informers: api, host }, context =>
    features.map(feature => feature(context)),
  )
  return { tasks: ours.tasks, thread: thread!, ours }
}

function flagsOf({ world: { setup }, node, flags }: SpeakerSurroundings): SpeakerFlags {
  const identity = [`--node-name=${node}`, `--ml-bindaddr=${addressOf(node)}`, '--ml-labels=component=speaker']
  if (setup.keepConnections) identity.push('--keep-connections-port=7948')
  const parsed = parseFlags(flagSpecs, [...identity, ...speakerFlags(setup), ...(setup.flags ?? []), ...flags], {})
  if (parsed.kind !== 'run') throw new Error(`invalid flags: ${JSON.stringify(parsed)}`)
  return parsed.flags
}

function streamsOf({ world, node, process, kubeProxy, agent }: SpeakerSurroundings, agentPort: number): StreamPort {
  const { connect, listen } = world.network.streams(process, addressOf(node))
  return {
    listen,
    connect(target, events) {
      if (target.port === agentPort) return agent.connect(process, target, events)
      return target.port < FIRST_LOCAL_PORT ? connect(target, events) : kubeProxy.connect(process, target, events)
    },
    sourceFor: () => parseAddress(addressOf(node)),
  }
}

/** A main thread that is stalled learns of new evidence when it runs again. */
function seenFromMainThread(heartbeats: SimulatedHeartbeats, process: Process): Heartbeats {
  return {
    start: () => heartbeats.start(),
    stop: () => heartbeats.stop(),
    evidence: () => heartbeats.evidence(),
    watch: watcher => heartbeats.watch(() => process.arrive(watcher)),
    rejoin: () => heartbeats.rejoin(),
    setStatus: status => heartbeats.setStatus(status),
  }
}

/** One key for all, whose signatures cost no time. */
const SIGNATURE = new Uint8Array(32)

function heartbeatsOf(
  { world, node, process: { worker } }: SpeakerSurroundings,
  options: Parameters<Host['createHeartbeats']>[0],
): SimulatedHeartbeats {
  return new SimulatedHeartbeats({
    ...options,
    clock: worker,
    refused: undefined,
    random: world.dice,
    hmacs: [() => SIGNATURE],
    async open() {
      const socket = world.network.open(worker, addressOf(node), options.port)
      return world.setup.heartbeatsPassAsReplies ? admittingReplies(socket, worker) : socket
    },
    ping(to, replied) {
      const target = world.machineAt(to)!
      if (!world.isClosed('ping', node, target) && world.faults.reach(node, target)) worker.after(0, replied)
    },
  })
}
