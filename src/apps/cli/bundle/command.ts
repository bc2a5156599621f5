/** `metallbctl bundle`: everything for a bug report in one file, without secrets. */

import { stringify } from 'yaml'
import { Connection, KubeClient } from '../../../adapters/kube/index.ts'
import { systemClock as clock } from '../../../adapters/system/clock.ts'
import { systemRandom as random } from '../../../adapters/system/random.ts'
import type { PodResource } from '../../../api/index.ts'
import type { KubeObject } from '../../../core/object.ts'
import {
  fitInto,
  knownSecrets,
  leaksIn,
  Pseudonyms,
  redactJson,
  redactObjects,
  redactText,
  withoutSecrets,
} from '../../../inspect/bundle/index.ts'
import { type Diagnosis, diagnoseService, podEndpoints, probePath } from '../../../inspect/diagnose/index.ts'
import { podsOf } from '../../../inspect/explain/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { STATE_PATH } from '../../../speaker-api/index.ts'
import { type Command, EXIT, type Flags, type Given, UsageError } from '../command.ts'
import { DECISION_FLAGS, decisionOptions } from '../decision-flags.ts'
import { diagnosisJson } from '../diagnose/text.ts'
import { secondsOf } from '../duration.ts'
import { Failed } from '../failure.ts'
import { gatherFacts } from '../gather.ts'
import { installationIn } from '../installation.ts'
import { openCluster } from '../live.ts'
import { runCommand } from '../run-command.ts'
import { subjectOf } from '../service-name.ts'
import { CLUSTER, INSTALLATION, SPEAKERS } from '../shared-flags.ts'
import { speakerClient } from '../speakers.ts'
import { BUNDLE_FILE, type BundleFacts, writeBundle } from './file.ts'
import { gatherLogs } from './logs.ts'
import { gatherObjects } from './objects.ts'
import { summaryOf } from './summary.ts'

const FLAGS = {
  output: { type: 'string', short: 'o', value: 'FILE', default: 'metallb-bundle.tgz', help: 'the file to write' },
  service: { type: 'string', value: 'NAMESPACE/NAME', help: 'the Service that does not work: adds its diagnosis' },
  anonymize: {
    type: 'boolean',
    default: false,
    help: 'replace names, addresses, MACs and public AS numbers, equal ones by equal ones',
  },
  'max-size': {
    type: 'string',
    value: 'MIB',
    default: '100',
    help: 'most mebibytes before compression: older log lines go first',
  },
  since: { type: 'string', value: 'DURATION', default: '1h', help: 'logs of this time, e.g. 30m' },
  ...INSTALLATION,
  ...CLUSTER,
  ...SPEAKERS,
  ...DECISION_FLAGS,
} as const satisfies Flags

type Values = Given<typeof FLAGS>['values']

/** 0: written; 1: not, because a secret was left in it; 3: usage; 4: no cluster. */
export const BUNDLE: Command<typeof FLAGS> = {
  name: 'bundle',
  forms: ['[--service NAMESPACE/NAME] [-o FILE]'],
  flags: FLAGS,
  async run({ values, positionals }) {
    if (positionals.length > 0) throw new UsageError(`bundle ${positionals.join(' ')}: it takes flags only`)
    const seconds = secondsOf('since', values.since)
    const most = mebibytesOf(values['max-size'])
    const { files, unread, shortened } = await collect(values, seconds, most)
    writeBundle(values.output, files)
    const without = values.anonymize ? 'secrets, and with other names and addresses' : 'secrets'
    const lines = [
      `${values.output}: ${files.size} files, without ${without}. Look through it before you publish it.`,
      ...(unread.length === 0 ? [] : [`Missing, because it could not be read: ${unread.join(', ')}`]),
      ...(shortened.length === 0 ? [] : [shortenedText(shortened, values['max-size'])]),
    ]
    process.stdout.write(`${lines.join('\n')}\n`)
    return EXIT.ok
  },
}

export const bundleCommand = (args: readonly string[]) => runCommand(BUNDLE, args)

function mebibytesOf(text: string): number {
  if (!/^[1-9]\d{0,4}$/.test(text)) throw new UsageError(`--max-size ${text}: it takes a whole number of mebibytes`)
  return Number(text) << 20
}

function shortenedText(logs: readonly string[], most: string): string {
  return `Older lines are left out, to stay below ${most} MiB (--max-size), of ${logs.join(', ')}`
}

async function collect(values: Values, since: number, most: number) {
  const { access, kube } = await openCluster(values)
  const namespace = await installationIn(values['metallb-namespace'], kube)
  const key = values.service === undefined ? undefined : subjectOf([values.service], values).key
  const connection = new Connection({ access, clock })
  const { objects, unread } = await gatherObjects(new KubeClient(connection, random), namespace, key?.split('/')[0])
  const pods = ((objects.get('pods') ?? []) as PodResource[]).filter(({ metadata }) => metadata.namespace === namespace)
  const controllers = podsOf('controller', pods)
  const speakers = speakerClient(access, values)
  const [logs, states, metrics, controllerMetrics, about, version] = await Promise.all([
    gatherLogs(connection, pods, since),
    speakers.texts(pods, STATE_PATH),
    speakers.texts(pods, '/metrics'),
    speakers.askEach(controllers, '/metrics', text => text),
    key === undefined ? undefined : diagnose(values, key, namespace),
    connection.request({ method: 'GET', path: '/version' }),
  ])
  const facts: BundleFacts = { namespace, ...about?.facts }
  const diagnosis = about && redactJson(diagnosisJson(about.diagnosis))
  const files = new Map<string, string>([
    [
      'summary.md',
      summaryOf({
        objects,
        unread: [...unread, ...logs.unread],
        version: version.text,
        diagnosis: diagnosis && JSON.parse(diagnosis),
      }),
    ],
    ...(diagnosis ? [['diagnose.json', diagnosis] as const] : []),
    [BUNDLE_FILE, redactJson(JSON.stringify(facts))],
    ...[...objects].map(([plural, list]) => [`objects/${plural}.yaml`, yamlOf(list)] as const),
    ...states.map(({ node, state }) => [`speakers/${node}.json`, redactJson(textOf(state))] as const),
    ...metrics.map(({ node, state }) => [`metrics/${node}.txt`, textOf(state)] as const),
    ...controllerMetrics.map(({ pod, state }) => [`metrics/${pod.metadata.name}.txt`, textOf(state)] as const),
    ...logs.files,
  ])
  const { token = '' } = await access.identity()
  const all = [...objects.values()].flat()
  const fitted = fitInto(files, most)
  if (fitted === undefined)
    throw new Failed(
      `nothing was written: without logs the files have more than ${values['max-size']} MiB (--max-size)`,
    )
  const clean = cleaned(fitted.files, all, token)
  if (fitted.shortened.length > 0) note(clean, shortenedText(fitted.shortened, values['max-size']))
  const { shortened } = fitted
  return {
    ...{ files: values.anonymize ? anonymous(clean, all) : clean, shortened },
    unread: [...unread, ...logs.unread],
  }
}

function textOf(state: string | KubeError): string {
  return state instanceof KubeError ? `not known: ${state.message}\n` : state
}

/** Adds a line to the first page. */
function note(files: Map<string, string>, line: string): void {
  files.set('summary.md', `${files.get('summary.md')}\n${line}\n`)
}

/** Names of files contain names of nodes and Pods. */
function anonymous(files: ReadonlyMap<string, string>, objects: readonly KubeObject[]): Map<string, string> {
  const pseudonyms = new Pseudonyms(objects)
  const renamed = new Map([...files].map(([name, text]) => [pseudonyms.in(name), pseudonyms.in(text)]))
  note(renamed, 'Names, addresses, MACs and public AS numbers are replaced, equal ones by equal ones.')
  if (pseudonyms.kept.length > 0)
    note(renamed, `Names that stay, because fields have the same: ${pseudonyms.kept.join(', ')}`)
  return renamed
}

async function diagnose(values: Values, key: string, namespace: string) {
  const { live, cluster, answers } = await gatherFacts(values, key, namespace)
  const probes = await probePath(key, undefined, answers, {
    speakers: speakerClient(live!.access, values),
    pods: cluster.pods ?? [],
    nodes: cluster.snapshot.nodes,
    endpoints: await podEndpoints(key, cluster, live!.kube),
  })
  const diagnosis = diagnoseService({ cluster, answers, probes, isLive: true }, key, decisionOptions(values))
  if ('namesakes' in diagnosis) throw new Failed(`there is no Service ${key}`)
  const { abandonedLease, lateLease, otherInstallations, unread, missing } = cluster
  // Other fields of Pods may hold secrets.
  const backends = cluster.backends?.map(({ metadata: { name, namespace }, status }) => ({
    ...{ metadata: { name, ...(namespace && { namespace }) }, ...(status && { status }) },
  }))
  return {
    diagnosis: diagnosis as Diagnosis,
    facts: { service: key, answers, probes, abandonedLease, lateLease, otherInstallations, unread, missing, backends },
  }
}

function yamlOf(objects: readonly KubeObject[]): string {
  return redactObjects(objects)
    .map(object => stringify(object, { aliasDuplicateObjects: false }))
    .join('---\n')
}

/** @throws Failed if a secret is left */
function cleaned(
  files: ReadonlyMap<string, string>,
  objects: readonly KubeObject[],
  token: string,
): Map<string, string> {
  const secrets = knownSecrets(objects, text => Buffer.from(text, 'base64').toString(), [token])
  const clean = new Map([...files].map(([name, text]) => [name, withoutSecrets(redactText(text), secrets)]))
  const leaks = leaksIn(clean, secrets)
  if (leaks.length > 0) throw new Failed(`nothing was written, because secrets are left in ${leaks.join(', ')}`)
  if (secrets.unsearchable.length > 0) {
    const where = secrets.unsearchable.join(', ')
    note(clean, `Too short or too common to be searched for in logs: secrets of ${where}`)
  }
  return clean
}
