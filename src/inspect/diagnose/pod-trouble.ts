/** Says why a Pod of MetalLB is missing or not ready, from its events and its log. */
import type { PodResource } from '../../api/index.ts'
import type { Component } from '../source/index.ts'
import type { Details } from './check.ts'
import type { Clues } from './clues.ts'

/** `otherwise`: the remedy if there is no clue. */
export function aboutPod(pod: PodResource | undefined, clues: Clues = {}, otherwise: string): Details {
  if (pod === undefined) return { fix: otherwise }
  const { name, namespace } = pod.metadata
  const event = clues.warnings?.findLast(warning => warning.kind === 'Pod' && warning.name === name)
  const log = clues.logs?.[name] ?? []
  const evidence = [...(event ? [`event: ${event.message}`] : []), ...log.map(line => `log: ${line}`)]
  if (log.length > 0) return { evidence, fix: `correct what the log of Pod ${name} ends with: ${log.at(-1)}` }
  if (event === undefined) return { fix: otherwise }
  return { evidence, fix: `correct what kubectl -n ${namespace} describe pod ${name} reports: ${event.message}` }
}

const OWNERS = { controller: 'ReplicaSet', speaker: 'DaemonSet' } as const

/** Kubernetes reports a Pod that is refused, by Pod Security or a quota, on the workload that creates it. */
export function aboutMissingPod(component: Component, clues: Clues = {}, otherwise: string): Details {
  const event = clues.warnings?.findLast(({ kind, name }) => kind === OWNERS[component] && name.includes(component))
  if (event === undefined) return { fix: otherwise }
  return { fix: `let ${event.kind} ${event.name} create its Pod: ${event.message}` }
}
