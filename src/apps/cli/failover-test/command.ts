/** `metallbctl test`: brings a temporary address to each node, and connects to it from this machine. */
import { confirm } from '../../../adapters/system/confirm.ts'
import { systemStreams } from '../../../adapters/system/tcp.ts'
import { printError } from '../../../adapters/system/terminal.ts'
import { sourceFor } from '../../../adapters/system/udp.ts'
import { type Address, formatAddress } from '../../../core/ip/index.ts'
import { connectAsClient, type Diagnosis, diagnoseService, gatherAbout } from '../../../inspect/diagnose/index.ts'
import type { ExplainOptions } from '../../../inspect/explain/index.ts'
import { Failed, NotTested } from '../../../inspect/failed.ts'
import {
  areSpeakersSplit,
  defaultNamespace,
  planTest,
  requirePermissions,
  runTest,
} from '../../../inspect/failover-test/index.ts'
import { readFacts, type Situation, situationOf } from '../../../inspect/maintenance/index.ts'
import { type LiveCluster, podsOf, tried } from '../../../inspect/source/index.ts'
import { forecastOf, statusOf } from '../../../inspect/status/index.ts'
import type { Command, Flags } from '../command.ts'
import { decisionOptions } from '../decision-flags.ts'
import { thisMachine } from '../diagnose/command.ts'
import { openInstallation } from '../installation.ts'
import { documentOf, interruption } from '../listing.ts'
import { exitCodeFor, printReport } from '../report.ts'
import { runCommand } from '../run-command.ts'
import { CLUSTER, INSTALLATION, OUTPUT, SPEAKERS } from '../shared-flags.ts'
import { liveSource } from '../source.ts'
import { forecastText, planText, resultText, splitText } from './text.ts'

const FLAGS = {
  pool: { type: 'string', value: 'NAME', help: 'pool of the address (default: as for any Service of the namespace)' },
  ipv6: { type: 'boolean', default: false, help: 'test with an IPv6 address, although the pool also has IPv4' },
  namespace: {
    type: 'string',
    short: 'n',
    value: 'NAME',
    help: "namespace of the temporary Service (default: the context's; MetalLB's if speakers have a pull secret)",
  },
  yes: { type: 'boolean', short: 'y', default: false, help: 'do not ask before creating the Service and its Pods' },
  ...INSTALLATION,
  ...CLUSTER,
  ...SPEAKERS,
  ...OUTPUT,
} as const satisfies Flags

/** The exit codes are those of `diagnose`. All but the result goes to standard error, so that `-o json` stays JSON. */
export const TEST: Command<typeof FLAGS> = {
  name: 'test',
  forms: ['[NODE…] [--pool NAME] [--yes]'],
  examples: ['--pool lan', 'node11 node12 --yes -o json'],
  flags: FLAGS,
  async run({ values, positionals }) {
    const live = await openInstallation(values, values['metallb-namespace'])
    const namespace = values.namespace ?? (await defaultNamespace(live, live.access.namespace ?? 'default'))
    const options = decisionOptions({})
    await requirePermissions(live, namespace)
    const [facts, observed] = await Promise.all([readFacts(live), liveSource(live).observe({})])
    const situation = situationOf(facts, options)
    const status = statusOf(observed, options)
    requireOutsideCluster(situation)
    if (areSpeakersSplit(facts)) {
      const problems = status.problems.filter(({ part }) => part === 'speakers')
      throw new Failed(splitText(problems), { problems })
    }
    const family = values.ipv6 ? 'ipv6' : undefined
    const plan = planTest(situation, { namespace, pool: values.pool, family, nodes: positionals })

    printError(planText(plan))
    if (!values.yes)
      await confirm('Start the test?', process.stderr).catch(error => {
        throw new NotTested(error.message)
      })
    const host = {
      kube: live.kube,
      clock: live.clock,
      streams: systemStreams,
      interrupted: whenInterrupted(),
      report: (step: string) => printError(`${step} …\n`),
      diagnose: (key: string, address: Address) => tried(diagnose(live, key, address, options)),
      probe: (service: string, nodes: readonly string[], endpoints: readonly string[]) => {
        const pods = podsOf('speaker', facts.cluster.pods).filter(({ spec }) => nodes.includes(spec?.nodeName ?? ''))
        return live.speakers.probeService(pods, { service, connect: 'endpoint', endpoints: endpoints.join() })
      },
    }
    const result = await runTest(host, plan)
    const layout = { width: process.stdout.columns }
    // The cluster was read before the test, so the forecast does not count the test's own Service.
    const forecast = forecastOf(observed, status, options)
    const text = resultText(result, layout) + forecastText(forecast, layout)
    const json = documentOf({ ...result, ifNodeDies: forecast.summary, failover: forecast.services }, 'json')
    return printReport({ text, json, exitCode: exitCodeFor(result.verdict) }, values.output)
  },
}

export const testCommand = (args: readonly string[]) => runCommand(TEST, args)

/** kube-proxy forwards the connections of a node and of its Pods directly, so they never ask the network. */
function requireOutsideCluster({ state }: Situation): void {
  const own = thisMachine().interfaces.flat()
  const node = [...state.nodes.values()].find(({ addresses }) =>
    addresses.some(one => own.includes(formatAddress(one))),
  )
  if (node === undefined && process.env.KUBERNETES_SERVICE_HOST === undefined) return
  throw new NotTested(
    `a test from ${node ? `node ${node.name}` : 'a Pod'} proves nothing, because its connections do not cross ` +
      'your network: run it on a machine outside the cluster',
  )
}

function whenInterrupted(): Promise<never> {
  const interrupted = new Promise<never>((_, reject) =>
    interruption().addEventListener('abort', () => reject(new NotTested('the test was interrupted'))),
  )
  interrupted.catch(() => {}) // the signal may come while nothing waits
  return interrupted
}

/** As `diagnose service KEY --client ADDRESS`, with this machine as the client. */
async function diagnose(
  live: LiveCluster,
  key: string,
  address: Address,
  options: ExplainOptions,
): Promise<Diagnosis | undefined> {
  const client = await sourceFor(formatAddress(address))
  const gathered = { ...(await gatherAbout(live, key, 'never', { client })), client }
  const clientConnections = await connectAsClient(thisMachine(), key, gathered)
  const diagnosis = diagnoseService({ ...gathered, clientConnections }, key, options)
  return 'namesakes' in diagnosis ? undefined : diagnosis
}
