/** `metallbctl diagnose`: names the first problem of a Service, a node, a peer or the configuration. */

import { randomUUID } from 'node:crypto'
import { networkInterfaces } from 'node:os'
import { setTimeout as pause } from 'node:timers/promises'
import { systemClock, timeoutSignal } from '../../../adapters/system/clock.ts'
import { systemStreams } from '../../../adapters/system/tcp.ts'
import { print } from '../../../adapters/system/terminal.ts'
import { sourceFor } from '../../../adapters/system/udp.ts'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import {
  aboutConfig,
  aboutNode,
  aboutPeer,
  connectAsClient,
  type Diagnosis,
  diagnoseService,
  summaryOfChanges,
  waitForClient,
  watchService,
} from '../../../inspect/diagnose/index.ts'
import { Failed } from '../../../inspect/failed.ts'
import { MAX_CAPTURE_MS } from '../../../speaker-api/index.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from '../command.ts'
import { DECISION_FLAGS, decisionOptions } from '../decision-flags.ts'
import { secondsOf } from '../duration.ts'
import { openInstallation } from '../installation.ts'
import { exitCodeFor, keyOf, printReport, type Report, reportOn } from '../report.ts'
import { runCommand } from '../run-command.ts'
import { serviceOrAddress } from '../service-name.ts'
import { CLUSTER, FILES, INSTALLATION, OUTPUT, SPEAKERS } from '../shared-flags.ts'
import { liveSource, openSource } from '../source.ts'
import { withProgress } from './progress.ts'
import { diagnosisJson, diagnosisText } from './text.ts'

const TOPICS = ['node', 'peer', 'config']
const WATCH_EVERY_MS = 1000
const WAIT_FOR_CLIENT = '60s'

const FLAGS = {
  namespace: { type: 'string', short: 'n', value: 'NAME', help: 'namespace of the Service; otherwise that of MetalLB' },
  client: {
    type: 'string',
    value: 'ADDRESS',
    help: 'a client that cannot connect: tests its path, and connects if it is this machine',
  },
  'wait-for-client': {
    type: 'boolean',
    default: false,
    help: 'prompt you to connect, and report which node sees the packets and whether an answer leaves',
  },
  passive: {
    type: 'boolean',
    default: false,
    help: 'no active tests: no ARP requests, no connections, no dry runs',
  },
  'any-endpoint': {
    type: 'boolean',
    default: false,
    help: 'let speakers also connect to endpoints that are neither Pods nor nodes',
  },
  verbose: { type: 'boolean', default: false, help: 'print every check, and what to test outside the cluster' },
  watch: { type: 'boolean', short: 'w', default: false, help: 'print what changes about the Service, until Ctrl-C' },
  for: {
    type: 'string',
    value: 'DURATION',
    help: `end --watch, or --wait-for-client (default ${WAIT_FOR_CLIENT}), after this time, e.g. 10m`,
  },
  ...FILES,
  ...INSTALLATION,
  ...CLUSTER,
  ...SPEAKERS,
  ...DECISION_FLAGS,
  ...OUTPUT,
} as const satisfies Flags

type Values = Given<typeof FLAGS>['values']

/**
 * 0: nothing fails; 1: something does, or it does not exist; 2: something could not be found out; 3: usage; 4: no
 * cluster.
 */
export const DIAGNOSE: Command<typeof FLAGS> = {
  name: 'diagnose',
  forms: [
    'service NAMESPACE/NAME [--client ADDRESS]',
    'service NAMESPACE/NAME --wait-for-client [--client ADDRESS] [--for DURATION]',
    'service NAMESPACE/NAME --watch [--for DURATION]',
    'service NAMESPACE/NAME -f FILE|DIR|-…',
    'ADDRESS',
    'node NAME',
    'peer NAME',
    'config',
  ],
  examples: ['service shop/web', 'service shop/web --wait-for-client --client 192.0.2.77'],
  words: ['service', ...TOPICS],
  flags: FLAGS,
  async run({ values, positionals }) {
    if (values['wait-for-client'] && (values.watch || values.file || TOPICS.includes(positionals[0] ?? '')))
      throw new UsageError('--wait-for-client is for a Service in a running cluster, and not for --watch')
    if (values.watch) return await watch(positionals, values)
    if (!TOPICS.includes(positionals[0] ?? '')) return await aboutService(positionals, values)
    return printReport(reportOf(await aboutTopic(positionals, values), values), values.output)
  },
}

export const diagnoseCommand = (args: readonly string[]) => runCommand(DIAGNOSE, args)

/** For intermittent problems. 0: nothing changed; 1: something did; 2: not all could be seen. */
async function watch(words: readonly string[], values: Values): Promise<number> {
  if (values.file !== undefined) throw new UsageError('--watch needs a running cluster, and takes no files')
  const subject = serviceOrAddress(words, values)
  const live = await openInstallation(values, subject.installation)
  const key = await keyOf(subject, liveSource(live))
  const end = new AbortController()
  process.once('SIGINT', () => end.abort())
  const signal =
    values.for === undefined
      ? end.signal
      : AbortSignal.any([end.signal, timeoutSignal(secondsOf('for', values.for) * 1000)])
  const say = (text: string) => print(`${new Date().toISOString().slice(11, 19)}  ${text}\n`)
  const next = () => pause(WATCH_EVERY_MS, true, { signal }).catch(() => false)
  const { changes, unknown } = await watchService(live, key, { say, next, passive: values.passive })
  const nothing = unknown.length === 0 ? 'nothing changed' : 'no change was seen, but not everything could be watched'
  const summary = [...(changes.length === 0 ? [nothing] : summaryOfChanges(changes)), ...unknown]
  print(`\nSummary\n${summary.map(line => `  ${line}\n`).join('')}`)
  if (changes.length > 0) return EXIT.failed
  return unknown.length === 0 ? EXIT.ok : EXIT.unknown
}

async function aboutTopic(words: readonly string[], values: Values): Promise<Diagnosis> {
  const [topic = '', name, ...more] = words
  if (more.length > 0) throw new UsageError(`diagnose ${words.join(' ')}: one name at a time`)
  if (values.file !== undefined) throw new UsageError(`diagnose ${topic} needs a running cluster, and takes no files`)
  if (topic === 'config' && name !== undefined) throw new UsageError(`diagnose config ${name}: it takes no name`)
  if (topic !== 'config' && name === undefined) throw new UsageError(`which ${topic}?`)
  const live = await openInstallation(values, values['metallb-namespace'] ?? values.namespace)
  if (name === undefined) return await withProgress(() => aboutConfig(live))
  return await withProgress(() => (topic === 'node' ? aboutNode : aboutPeer)(live, name, values.passive))
}

async function aboutService(words: readonly string[], values: Values): Promise<number> {
  const subject = serviceOrAddress(words, values)
  const { passive } = values
  const client = values.client === undefined ? undefined : clientOf(values.client)
  const waiting = values['wait-for-client'] ? waitingFor(values.for ?? WAIT_FOR_CLIENT) : undefined
  const probe = passive ? undefined : { client, anyEndpoint: values['any-endpoint'] }
  if (waiting && process.stderr.isTTY) waiting.prompt('Checking the cluster first. Do not connect yet.')
  const source = await openSource(values, subject.installation)
  return await reportOn(subject, source, values.output, 'diagnoses', async key => {
    const read = await withProgress(onStep =>
      source.gather(key, passive ? 'never' : 'always', probe && { ...probe, onStep }),
    )
    const gathered = { ...read, client }
    const captured =
      waiting && (await waitForClient(await openInstallation(values, subject.installation), key, gathered, waiting))
    const clientConnections = waiting ? undefined : await connectAsClient(thisMachine(), key, gathered)
    const diagnosis = diagnoseService({ ...gathered, captured, clientConnections }, key, decisionOptions(values))
    if (!('namesakes' in diagnosis)) return reportOf(diagnosis, values)
    const others = diagnosis.namesakes.length === 0 ? '' : `, but ${diagnosis.namesakes.join(', ')}`
    throw new Failed(`there is no Service ${key}${others}`)
  })
}

export function thisMachine() {
  const interfaces = Object.values(networkInterfaces()).map((all = []) => all.map(({ address }) => address))
  return { interfaces, sourceFor, streams: systemStreams, clock: systemClock }
}

/** In the spelling that speakers use. */
function clientOf(text: string): string {
  const address = parseAddress(text)
  if (address === undefined) throw new UsageError(`--client ${text}: not an IP address`)
  return formatAddress(address)
}

/** The request goes to standard error, so that `-o json` stays JSON. */
function waitingFor(duration: string) {
  const forMs = secondsOf('for', duration) * 1000
  if (forMs > MAX_CAPTURE_MS)
    throw new UsageError(`--for ${duration}: speakers wait at most ${MAX_CAPTURE_MS / 60_000}m for a client`)
  return { id: randomUUID(), forMs, prompt: (request: string) => process.stderr.write(`${request}\n`) }
}

function reportOf(diagnosis: Diagnosis, { verbose }: Values): Report {
  return {
    text: diagnosisText(diagnosis, { isVerbose: verbose, width: process.stdout.columns }),
    json: diagnosisJson(diagnosis),
    exitCode: exitCodeFor(diagnosis.verdict),
  }
}
