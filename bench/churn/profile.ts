/** Splits a CPU profile of V8 by the rows. */
import { readdirSync, readFileSync } from 'node:fs'
import type { Profiler } from 'node:inspector'
import { basename, join } from 'node:path'
import type { Measurement } from './measure.ts'

const SHOWN = 12
/** Node numbers the threads in the names of the files. */
const MAIN_THREAD = /\.0\.\d+\.cpuprofile$/

/** The functions of the main thread with the most samples of their own, for each row. */
export function hotSpots(directory: string, measurements: readonly Measurement[]): string {
  const file = readdirSync(directory).find(name => MAIN_THREAD.test(name))!
  const profile: Profiler.Profile = JSON.parse(readFileSync(join(directory, file), 'utf8'))
  const lines = measurements.flatMap(({ row, period }) => {
    const names = functionsIn(profile, period)
    const counts = new Map<string, number>()
    for (const name of names) counts.set(name, (counts.get(name) ?? 0) + 1)
    const hottest = [...counts].sort(([, a], [, b]) => b - a).slice(0, SHOWN)
    const share = (samples: number) => ((100 * samples) / names.length).toFixed(0).padStart(5)
    return [`${basename(directory)}, ${row}`, ...hottest.map(([name, count]) => `${share(count)} % ${name}`)]
  })
  return lines.join('\n')
}

function functionsIn(profile: Profiler.Profile, [from, to]: Measurement['period']): string[] {
  const frames = new Map(profile.nodes.map(({ id, callFrame }) => [id, callFrame]))
  let time = profile.startTime
  return profile.samples!.flatMap((id, index) => {
    time += profile.timeDeltas![index]!
    const { functionName, url, lineNumber } = frames.get(id)!
    if (time < from || time > to || functionName === '(idle)') return []
    return url === '' ? functionName : `${functionName} ${basename(url)}:${lineNumber + 1}`
  })
}
