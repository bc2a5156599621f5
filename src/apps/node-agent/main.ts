/** The node agent, `metallb return-path`: all that needs NET_ADMIN. */

import { trimHeap } from '../../adapters/linux/index.ts'
import { removeUnknownTables } from '../../adapters/linux/nftables/index.ts'
import { AGENT_PROBLEMS_PATH, AGENT_RULES_PATH, LOAD_BALANCERS, nodes, services } from '../../api/index.ts'
import { type FeatureOptions, NodeProblems, RuleRemoval } from '../../control/node-agent/index.ts'
import { Listeners } from '../../core/collections/listeners.ts'
import { type Composition, checkPort, type Daemon, Fatal, type Platform, runDaemon } from '../daemon.ts'
import { keepOf } from './caches.ts'
import { detectDataPlane } from './data-plane.ts'
import { type AgentFeature, asJson, FEATURES, reservationOf } from './features.ts'
import { type NodeAgentFlags, nodeAgentFlags } from './flags.ts'

const nodeAgent: Daemon<typeof nodeAgentFlags> = {
  name: 'return-path',
  flags: nodeAgentFlags,
  probeHost: '127.0.0.1',
  check(flags) {
    reservationOf(flags)
    for (const flag of ['keep-connections-port', 'avoid-dead-nodes-port'] as const) checkPort(flag, flags[flag])
    if (flags['node-name'] === '')
      throw new Fatal({ op: 'startup', msg: 'must specify --node-name or METALLB_NODE_NAME' })
  },
  compose: platform =>
    compose(platform).catch(error => {
      if (error instanceof Fatal) throw error
      const msg = 'the node agent needs the capability NET_ADMIN and a kernel with nftables'
      throw new Fatal({ op: 'startup', error, msg })
    }),
}

async function compose(platform: Platform<NodeAgentFlags>): Promise<Composition> {
  const { flags, log, metrics, recorder, informers, namespace, kube, clock } = platform
  const node = flags['node-name']
  const dataPlane = await detectDataPlane(clock)
  const shared = {
    node,
    dataPlane,
    lbClass: flags['lb-class'],
    log,
    metrics,
    recorder,
    clock,
    verdictChanges: new Listeners(),
    services: informers.of(services, { optionalFieldSelector: LOAD_BALANCERS, project: keepOf.service }),
    nodes: informers.of(nodes, { fieldSelector: `metadata.name=${node}` }),
  }
  // Compiling the program leaves freed memory behind.
  void shared.services.whenSynced().then(trimHeap)
  const features = FEATURES.map(create => create(platform))
  // The previous process may have had other features.
  for (const { isEnabled, kernel } of features) if (!isEnabled) kernel.remove()
  for (const table of removeUnknownTables())
    log.info({ op: 'startup', table, msg: 'removed an nftables table of another release' })
  const enabled = features.filter(({ isEnabled }) => isEnabled)
  const reports = enabled.map(({ name }) => new NodeProblems(shared, name))
  const parts = await Promise.all(
    enabled.map((feature, at) => composeFeature(feature, { ...shared, problems: reports[at]! }, enabled.length === 1)),
  )
  const remove = () => {
    for (const { kernel } of enabled.toReversed()) kernel.remove()
  }
  const removal = new RuleRemoval({ ...shared, pod: { namespace, name: platform.pod.name }, kube, kernel: { remove } })
  const problems = async () => asJson(reports.flatMap(({ current }) => current))
  // An agent that cannot keep connections has no rules for the speaker to wait for.
  const routes = { [AGENT_PROBLEMS_PATH]: problems, [AGENT_RULES_PATH]: async () => ({ body: 'ok' }) }
  return {
    tasks: [removal, dataPlane, ...parts.flatMap(({ tasks }) => tasks)],
    probeRoutes: Object.assign(routes, ...parts.map(({ probeRoutes }) => probeRoutes)),
  }
}

/** A feature that cannot work leaves no rule, and ends the process only if that has nothing else to do. */
async function composeFeature(feature: AgentFeature, options: FeatureOptions, isOnly: boolean): Promise<Composition> {
  try {
    return await feature.compose(options)
  } catch (error) {
    feature.kernel.remove()
    if (isOnly || !(error instanceof Fatal)) throw error
    options.problems.update([{ code: 'cannotStart', message: `${error.message}: ${error.fields.error}` }])
    return { tasks: [] }
  }
}

export const main = (args: readonly string[]): Promise<number> => runDaemon(nodeAgent, args)
