/** Reads what a process complains about from the end of its log. */
import type { PodResource } from '../../../api/index.ts'
import { type ObjectMeta, objectKey } from '../../../core/kubernetes/object.ts'
import { excerpt } from '../../../core/text/excerpt.ts'
import { deniedActionIn, MAX_LOG_PAUSE_MS } from '../../../ports/index.ts'
import { type Component, type LiveCluster, tried } from '../../source/index.ts'
import { wholeLine } from '../causes/daemon-errors.ts'
import type { LoggedError, LogLine } from '../evidence.ts'
import { withoutUsage } from '../foreign/kubernetes.ts'

type Reading = Pick<LiveCluster, 'http' | 'namespace'>

const LINES_READ = 300
const LINES_KEPT = 3
const END_KEPT = 100

/** Of the container that is not ready: its last complaints, or the last lines without JSON before it ended. */
export async function logOf(pod: PodResource, live: Reading): Promise<LogLine[]> {
  const { initContainerStatuses = [], containerStatuses = [] } = pod.status ?? {}
  const container = [...initContainerStatuses, ...containerStatuses].find(({ ready }) => ready === false)
  if (container === undefined) return []
  const hasCrashed = container.state?.waiting !== undefined && container.restartCount > 0
  const lines = await linesOf(pod, container.name, `previous=${hasCrashed}`, live)
  const entries = lastingIn(lines)
  const waits = hasCrashed || container.state?.terminated ? [] : waitsIn(entries)
  const complaints = waits.length > 0 ? waits : entries.flatMap(entry => complaintIn(entry) ?? [])
  if (complaints.length > 0) return lastOf(complaints)
  // The last words of a program that still runs are no complaint.
  if (container.state?.running) return []
  return lastOf(withoutUsage(lines).filter(line => entryOf(line) === undefined)).map(oneLine)
}

/** What keeps a running process from being ready. Whatever else it logs meanwhile does not keep it waiting. */
function waitsIn(entries: readonly Entry[]): LoggedError[] {
  const failed = entries.filter(entry => entry.op === 'watch' || entry.op === 'startup')
  const complaints = failed.flatMap(entry => complaintIn(entry) ?? [])
  const { reason } = entries.findLast(entry => entry.op === 'readyz') ?? {}
  return complaints.length > 0 || typeof reason !== 'string'
    ? complaints
    : [{ msg: 'not ready', error: oneLine(reason) }]
}

/** A process repeats an error that lasts within this time. It has got over earlier ones. */
const RECENT_SECONDS = MAX_LOG_PAUSE_MS / 1000 + 120

/**
 * A speaker asks the API server whether the user may query it, which shows a fault sooner than its watches do. If it
 * lacks the permission to ask, it logs only a warning: the API server has answered then.
 */
function failsWithApiServer({ op, level }: Entry): boolean {
  return op === 'watch' || op === 'leaderElection' || (op === 'authorizeScrape' && level === 'error')
}

/** Of a process that is ready and does not do its work: what fails with the API server, or for the Service. */
export async function complaintsOf(
  pod: PodResource,
  component: Component,
  service: ObjectMeta | undefined,
  live: Reading,
): Promise<LoggedError[]> {
  const lasting = lastingIn(await linesOf(pod, component, `sinceSeconds=${RECENT_SECONDS}`, live))
  const general = lasting.filter(entry => failsWithApiServer(entry))
  const own = component === 'controller' && service ? lasting.filter(entry => isAbout(entry, service)) : []
  return lastOf([...general, ...own].flatMap(entry => complaintIn(entry) ?? []))
}

/** The entries without those that the process has got over, or has found another way for (`fallback`). */
function lastingIn(lines: readonly string[]): Entry[] {
  const entries = lines.map(entryOf).filter(entry => entry !== undefined)
  return entries.filter((entry, index) => !entries.slice(index).some(later => isRecoveryFrom(entry, later)))
}

function isRecoveryFrom(complaint: Entry, later: Entry): boolean {
  const isRecovery = later.recovered === true || later.fallback === true
  return isRecovery && ['op', 'resource', 'service'].every(field => later[field] === complaint[field])
}

/** What was logged before its creation is about an earlier Service of the same name. */
function isAbout({ service, ts, error }: Entry, metadata: ObjectMeta): boolean {
  // A missing permission is logged for only one of the Services that it concerns.
  if (service !== undefined && deniedActionIn(String(error)) !== undefined) return true
  // Times of RFC 3339 in UTC sort as text. Kubernetes writes whole seconds.
  const isEarlier = typeof ts === 'string' && ts < (metadata.creationTimestamp ?? '').replace('Z', '')
  return service === objectKey(metadata) && !isEarlier
}

/** Whether the kubelet of the Pod's node answers. */
export async function isLogServed(pod: PodResource, live: Reading): Promise<boolean> {
  return (await linesOf(pod, 'speaker', 'previous=false', live)).length > 0
}

async function linesOf({ metadata }: PodResource, container: string, which: string, live: Reading): Promise<string[]> {
  const query = `container=${encodeURIComponent(container)}&tailLines=${LINES_READ}&${which}`
  const path = `/api/v1/namespaces/${metadata.namespace ?? live.namespace}/pods/${metadata.name}/log?${query}`
  const answer = await tried(live.http.request({ method: 'GET', path, accept: '*/*' }))
  return answer?.status === 200 ? answer.text.split('\n').filter(line => line.trim() !== '') : []
}

type Entry = Readonly<Record<string, unknown>>

/** MetalLB logs JSON. FRR does not, nor does Node.js when it crashes. */
function entryOf(line: string): Entry | undefined {
  try {
    return line.startsWith('{') ? (JSON.parse(line) as Entry) : undefined
  } catch {
    return undefined
  }
}

/** What a process tries again and again it logs only as a warning. */
function complaintIn({ level, msg, error, resource }: Entry): LoggedError | undefined {
  const isComplaint = level === 'error' || (level === 'warn' && error !== undefined)
  const what = typeof resource === 'string' ? `${msg} for ${resource}` : msg
  if (!isComplaint) return undefined
  return {
    ...(typeof what === 'string' && { msg: oneLine(what) }),
    ...(typeof error === 'string' && { error: oneLine(error) }),
  }
}

/** A line that is repeated counts where it came last. */
function lastOf<Line extends LogLine>(lines: readonly Line[]): Line[] {
  const texts = lines.map(wholeLine)
  return lines.filter((_, index) => texts.lastIndexOf(texts[index]!) === index).slice(-LINES_KEPT)
}

/** Without control characters, which a terminal would obey. A long error has its cause at its end. */
export function oneLine(text: string): string {
  const line = text.replace(/\p{Cc}+/gu, ' ').trim()
  const end = line.slice(-END_KEPT)
  return line.length <= END_KEPT ? line : `${excerpt(line.slice(0, -END_KEPT))}${end}`
}
