/** Collects the files of a bug report from a running cluster. */
import { stringify } from 'yaml'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import { STATE_PATH } from '../../speaker-api/index.ts'
import { diagnoseService, gatherAbout } from '../diagnose/index.ts'
import type { ExplainOptions } from '../explain/index.ts'
import { Failed } from '../failed.ts'
import { type LiveCluster, podsOf, unreadTexts } from '../source/index.ts'
import { knownSecrets, leaksIn, withoutSecrets } from './known-secrets.ts'
import { gatherLogs } from './logs.ts'
import { BUNDLE_FILE, type BundleFacts, gatherObjects } from './objects.ts'
import { Pseudonyms } from './pseudonyms.ts'
import { redactJson, redactObjects, redactText } from './redact.ts'
import { fitInto } from './size.ts'
import { summaryOf } from './summary.ts'

export interface BundleOptions {
  /** The Service to diagnose, as `namespace/name`. */
  readonly service?: string
  readonly decisions: ExplainOptions
  /** Logs of this time are included. */
  readonly sinceSeconds: number
  readonly maxMebibytes: number
  readonly anonymize: boolean
  /** That of the user, which must not be in any file. */
  readonly token: string
  /** Must also take bytes that are no UTF-8. */
  readonly decodeBase64: (text: string) => string
}

export interface Bundle {
  readonly files: ReadonlyMap<string, string>
  /** What could not be read. */
  readonly unread: readonly string[]
  /** A sentence, if logs were shortened. */
  readonly shortened?: string
}

/** @throws Failed, KubeError, CredentialsError */
export async function collectBundle(live: LiveCluster, options: BundleOptions): Promise<Bundle> {
  const { maxMebibytes: most } = options
  const { files, objects, unread } = await gatherFiles(live, options)
  const fitted = fitInto(files, most * 2 ** 20)
  if (fitted === undefined)
    throw new Failed(`nothing was written: without logs the files have more than ${most} MiB (--max-size)`)
  const clean = cleaned(fitted.files, objects, options)
  const logs = fitted.shortened.join(', ')
  const shortened =
    logs === '' ? undefined : `Older lines are left out, to stay below ${most} MiB (--max-size), of ${logs}`
  if (shortened !== undefined) note(clean, shortened)
  return { files: options.anonymize ? anonymous(clean, objects) : clean, unread, shortened }
}

async function gatherFiles(live: LiveCluster, { service, decisions, sinceSeconds }: BundleOptions) {
  const { kube, http, speakers, namespace } = live
  const { objects, cluster, unread: unlisted } = await gatherObjects(kube, { namespace, own: service?.split('/')[0] })
  const { pods = [] } = cluster
  const [logs, states, metrics, controllerMetrics, about, version] = await Promise.all([
    gatherLogs(http, pods, sinceSeconds),
    speakers.texts(pods, STATE_PATH),
    speakers.texts(pods, '/metrics'),
    speakers.queryEach(podsOf('controller', pods), '/metrics', text => text),
    service === undefined ? undefined : diagnose(live, service, decisions),
    http.request({ method: 'GET', path: '/version' }),
  ])
  const facts: BundleFacts = { namespace, unread: unreadTexts(cluster), missing: cluster.missing, ...about?.facts }
  const unread = [...unlisted, ...logs.unread]
  const diagnosis = about && JSON.parse(about.diagnosis)
  const files = new Map<string, string>([
    ['summary.md', summaryOf({ objects, unread, version: version.text, diagnosis })],
    ...(about ? [['diagnose.json', about.diagnosis] as const] : []),
    [BUNDLE_FILE, redactJson(JSON.stringify(facts))],
    ...[...objects].map(([plural, list]) => [`objects/${plural}.yaml`, yamlOf(list)] as const),
    ...states.map(({ node, state }) => [`speakers/${node}.json`, redactJson(textOf(state))] as const),
    ...metrics.map(({ node, state }) => [`metrics/${node}.txt`, textOf(state)] as const),
    ...controllerMetrics.map(({ pod, state }) => [`metrics/${pod.metadata.name}.txt`, textOf(state)] as const),
    ...logs.files,
  ])
  return { files, objects: [...objects.values()].flat(), unread }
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

/** The diagnosis, and the facts that `diagnose -f` needs to repeat it. @throws Failed */
async function diagnose(live: LiveCluster, key: string, options: ExplainOptions) {
  const gathered = await gatherAbout(live, key, 'always', {})
  // These lines of logs and events are not masked. The bundle has the masked ones.
  const clues = { ...gathered.clues, logs: undefined, warnings: undefined }
  const diagnosis = diagnoseService({ ...gathered, clues }, key, options)
  if ('namesakes' in diagnosis) throw new Failed(`there is no Service ${key}`)
  const { cluster, answers, probes } = gathered
  const { abandonedLease, lateLease, otherInstallations, webhookTrouble, leftoverWebhooks } = cluster
  // Other fields of Pods may hold secrets.
  const backends = cluster.backends?.map(({ metadata: { name, namespace }, status }) => ({
    metadata: { name, namespace },
    status,
  }))
  return {
    diagnosis: redactJson(`${JSON.stringify(diagnosis, null, 2)}\n`),
    facts: {
      service: key,
      answers,
      probes,
      clues,
      abandonedLease,
      lateLease,
      otherInstallations,
      webhookTrouble,
      leftoverWebhooks,
      backends,
    },
  }
}

function yamlOf(objects: readonly KubeObject[]): string {
  return redactObjects(objects)
    .map(object => stringify(object, { aliasDuplicateObjects: false, compat: 'yaml-1.1' }))
    .join('---\n')
}

/** @throws Failed if a secret is left */
function cleaned(
  files: ReadonlyMap<string, string>,
  objects: readonly KubeObject[],
  { token, decodeBase64 }: BundleOptions,
): Map<string, string> {
  const secrets = knownSecrets(objects, decodeBase64, [token])
  const clean = new Map([...files].map(([name, text]) => [name, withoutSecrets(redactText(text), secrets)]))
  const leaks = leaksIn(clean, secrets)
  if (leaks.length > 0) throw new Failed(`nothing was written, because secrets are left in ${leaks.join(', ')}`)
  if (secrets.unsearchable.length > 0) {
    const where = secrets.unsearchable.join(', ')
    note(clean, `Too short or too common to be searched for in logs: secrets of ${where}`)
  }
  return clean
}
