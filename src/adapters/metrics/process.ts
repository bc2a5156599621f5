/** The metrics process_*, which dashboards use, and those of the runtime. */
import { readdirSync, readFileSync } from 'node:fs'
import { PROCESS_METRICS } from '../../ports/index.ts'
import type { PrometheusMetrics } from './registry.ts'

export function addProcessMetrics(metrics: PrometheusMetrics): void {
  const startSeconds = Math.floor(Date.now() / 1000 - process.uptime())
  metrics.sampled('counter', PROCESS_METRICS.cpu, cpuSeconds)
  metrics.sampled('gauge', PROCESS_METRICS.startTime, () => startSeconds)
  metrics.sampled('gauge', PROCESS_METRICS.residentMemory, () => process.memoryUsage.rss())
  metrics.sampled('gauge', PROCESS_METRICS.openFds, () => entries('/proc/self/fd'))
  metrics.sampled('gauge', PROCESS_METRICS.maxFds, maxDescriptors)
  metrics.sampled('gauge', PROCESS_METRICS.heapUsed, () => process.memoryUsage().heapUsed)
  metrics.sampled('gauge', PROCESS_METRICS.heapTotal, () => process.memoryUsage().heapTotal)
  metrics.gauge(PROCESS_METRICS.nodeVersion).set(1, { version: process.version })
}

function cpuSeconds(): number {
  const { user, system } = process.cpuUsage()
  return (user + system) / 1e6
}

function entries(directory: string): number {
  try {
    return readdirSync(directory).length
  } catch {
    return 0 // there is no /proc
  }
}

function maxDescriptors(): number {
  try {
    return Number(/^Max open files +(\d+)/m.exec(readFileSync('/proc/self/limits', 'utf8'))?.[1] ?? 0)
  } catch {
    return 0
  }
}
