/** Reads what a process of MetalLB complains about from the end of its log. */
import type { PodResource } from '../../api/index.ts'
import { excerpt } from '../../core/excerpt.ts'
import { type Component, factOf, type LiveCluster } from '../source/index.ts'

type Reading = Pick<LiveCluster, 'http' | 'namespace'>

const LINES_READ = 300
const LINES_KEPT = 3

/** Of the container that is not ready: its last complaints, or else its last lines that are not JSON. */
export async function logOf({ metadata, status }: PodResource, live: Reading): Promise<string[]> {
  const container = status?.containerStatuses?.find(({ ready }) => ready === false)
  if (container === undefined) return []
  const hasCrashed = container.state?.waiting !== undefined && container.restartCount > 0
  const lines = await linesOf(metadata.name, container.name, `previous=${hasCrashed}`, live)
  const entries = lines.map(entryOf)
  // A process that runs is not ready until its watches work. Whatever else it logs meanwhile does not keep it waiting.
  const watches = hasCrashed ? [] : entries.filter(entry => entry?.op === 'watch' && complaintIn(entry))
  const complaints = (watches.length > 0 ? watches : entries).flatMap(entry => complaintIn(entry) ?? [])
  if (complaints.length > 0) return lastOf(complaints)
  // A program that refuses its flags says why, and then lists all of them.
  const usage = lines.findIndex(line => /^usage\b/i.test(line))
  return lastOf(lines.slice(0, usage > 0 ? usage : undefined).filter(line => entryOf(line) === undefined))
}

/** A process that is ready may have got over what it said earlier. */
const RECENT_SECONDS = 120

/** Of a process that is ready and does not do its work: its failed watches, and what fails for the Service `key`. */
export async function complaintsOf(
  pod: PodResource,
  component: Component,
  key: string,
  live: Reading,
): Promise<string[]> {
  const lines = await linesOf(pod.metadata.name, component, `sinceSeconds=${RECENT_SECONDS}`, live)
  const isAboutService = (entry?: Entry) => component === 'controller' && entry?.service === key
  const entries = lines.map(entryOf).filter(entry => entry?.op === 'watch' || isAboutService(entry))
  return lastOf(entries.flatMap(entry => complaintIn(entry) ?? []))
}

async function linesOf(pod: string, container: string, which: string, { http, namespace }: Reading): Promise<string[]> {
  const query = `container=${encodeURIComponent(container)}&tailLines=${LINES_READ}&${which}`
  const path = `/api/v1/namespaces/${namespace}/pods/${pod}/log?${query}`
  const { value: answer } = await factOf(http.request({ method: 'GET', path, accept: '*/*' }))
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

/** What a process tries again and again, such as a forbidden request, it logs only as a warning. */
function complaintIn({ level, msg, error }: Entry = {}): string | undefined {
  const isComplaint = level === 'error' || (level === 'warn' && error !== undefined)
  return isComplaint ? [msg, error].filter(part => typeof part === 'string').join(': ') : undefined
}

/** A line that is repeated counts where it came last. */
function lastOf(lines: readonly string[]): string[] {
  return lines
    .filter((line, index) => lines.lastIndexOf(line) === index)
    .slice(-LINES_KEPT)
    .map(oneLine)
}

/** Without control characters, which a terminal would obey. */
export function oneLine(text: string): string {
  return excerpt(text.replace(/\p{Cc}+/gu, ' ').trim())
}
