/** What a speaker tells the controllers about unreachable nodes, in an annotation of its ConfigurationState. */
import { type ConfigurationStateResource, UNREACHABLE_NODES_ANNOTATION } from '../../../api/index.ts'

/** By node: when the probe ended that it did not answer, in milliseconds since 1970. */
export type Report = ReadonlyMap<string, number>

/** A write or a watch event can be delayed until the node is back, for example if the API server ran on it. */
export const FRESH_MS = 3000
/** Every speaker receives every write, so reports are renewed less often than they expire. */
const RENEW_MS = 5000

/** Undefined for an empty report, which has no annotation. */
export function formatReport(report: Report): string | undefined {
  return report.size === 0 ? undefined : JSON.stringify(Object.fromEntries(report))
}

/** Invalid text reports nothing. */
export function reportOf({ metadata }: ConfigurationStateResource): Report {
  const text = metadata.annotations?.[UNREACHABLE_NODES_ANNOTATION]
  if (text === undefined) return new Map()
  try {
    const entries = Object.entries<unknown>(JSON.parse(text))
    return new Map(entries.filter((entry): entry is [string, number] => typeof entry[1] === 'number'))
  } catch {
    return new Map()
  }
}

/** The difference counts in both directions, because the time is that of another node's clock. */
export function isFresh(reportedMs: number, nowMs: number): boolean {
  return Math.abs(nowMs - reportedMs) <= FRESH_MS
}

/** All speakers renew at the same times of day, so that their reports are fresh together. */
export function isDueForRenewal(reportedMs: number, nowMs: number): boolean {
  return Math.floor(nowMs / RENEW_MS) !== Math.floor(reportedMs / RENEW_MS)
}
