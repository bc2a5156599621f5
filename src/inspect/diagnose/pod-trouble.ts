/** Says why a Pod is missing or not ready, from its status, its events and its log. */
import type { PodResource } from '../../api/index.ts'
import { times } from '../../core/words.ts'
import type { Component } from '../source/index.ts'
import type { Details } from './check.ts'
import type { Clues, Warning } from './clues.ts'
import { endsOf, quoted, withReason } from './sentence.ts'

type ContainerStatus = NonNullable<NonNullable<PodResource['status']>['containerStatuses']>[number]

/** `otherwise`: the remedy if there is no clue. */
export function aboutPod(pod: PodResource | undefined, clues: Clues = {}, otherwise: string): Details {
  if (pod === undefined) return { fix: otherwise }
  const { name, namespace } = pod.metadata
  const event = warningOf(name, clues)
  const log = clues.logs?.[name] ?? []
  const evidence = [...(event ? [`event: ${event.message}`] : []), ...log.map(line => `log: ${line}`)]
  const typical = remedyFor(pod)
  if (typical !== undefined) return { evidence, fix: typical }
  if (log.length > 0) return { evidence, fix: `correct what the log of Pod ${name} ends with: ${log.at(-1)}` }
  if (pod.status?.containerStatuses?.some(container => endOf(container) !== undefined))
    return { evidence, fix: `read why it ends: kubectl -n ${namespace} logs ${name} --all-containers` }
  if (event === undefined) return { fix: otherwise }
  return { evidence, fix: `correct what kubectl -n ${namespace} describe pod ${name} reports: ${event.message}` }
}

/** For troubles of which logs and events say no more than the status. */
function remedyFor({ status }: PodResource): string | undefined {
  for (const container of status?.containerStatuses ?? []) {
    if (IMAGE_TROUBLES.includes(container.state?.waiting?.reason ?? ''))
      return `correct the image of container ${container.name}, or let the node pull it: registry, imagePullSecrets`
    if (endOf(container)?.reason === 'OOMKilled') return `raise resources.limits.memory of container ${container.name}`
  }
  return undefined
}

/** How a container that is not ready ended last. */
function endOf({ ready, state, lastState }: ContainerStatus) {
  return ready ? undefined : (state?.terminated ?? lastState?.terminated)
}

function warningOf(pod: string, { backends, warnings }: Clues): Warning | undefined {
  return backends?.[pod]?.warning ?? warnings?.findLast(({ kind, name }) => kind === 'Pod' && name === pod)
}

const OWNERS = { controller: 'ReplicaSet', speaker: 'DaemonSet' } as const

/** Kubernetes reports a Pod that is refused, by Pod Security or a quota, on the workload that creates it. */
export function missingPod(
  statement: string,
  component: Component,
  clues: Clues = {},
  otherwise: string,
): [summary: string, Details] {
  const event = clues.warnings?.findLast(({ kind, name }) => kind === OWNERS[component] && name.includes(component))
  if (event === undefined) return [statement, { fix: otherwise }]
  // After `is forbidden` comes the rule, and then how the Pod breaks it.
  const rule = /is forbidden: (.*?)(: |$)/.exec(event.message)?.[1]
  const summary = withReason(statement, rule && `the API server refuses its Pod (${rule})`)
  return [summary, { fix: `let ${event.kind} ${event.name} create its Pod: ${event.message}` }]
}

/** Why the Pod is not ready, as a clause. */
export function ailmentOf({ metadata, spec, status = {} }: PodResource, clues: Clues = {}): string {
  const pod = `Pod ${metadata.name}`
  const { phase = 'Running', conditions = [], containerStatuses = [], initContainerStatuses = [] } = status
  const unscheduled = conditions.find(({ type, status }) => type === 'PodScheduled' && status === 'False')
  if (unscheduled !== undefined)
    return `no node takes ${pod} (${objectionsIn(unscheduled.message ?? 'no reason given')})`
  const said = clues.logs?.[metadata.name]?.at(-1)
  for (const container of [...initContainerStatuses, ...containerStatuses].filter(({ ready }) => !ready)) {
    const { name } = container
    const trouble = troubleOf(container, spec?.containers?.find(one => one.name === name)?.image)
    if (trouble === undefined) continue
    // A container that is killed has no last words.
    const hasFailed = endOf(container)?.reason === 'Error'
    return `container ${name} of ${pod} ${hasFailed && said ? `ends with "${endsOf(said)}"` : trouble}`
  }
  if (said !== undefined) return `${pod} logs "${endsOf(said)}"`
  // `Readiness probe failed`, `MountVolume.SetUp failed` and the like.
  const warning = warningOf(metadata.name, clues)
  if (warning !== undefined) return `${pod} has the event "${quoted(warning.message)}"`
  return `${pod} is ${phase === 'Running' ? 'not ready' : phase}`
}

/** The scheduler writes `0/3 nodes are available: 3 Insufficient cpu. preemption: …`. */
function objectionsIn(message: string): string {
  return quoted(/available: (.*?)\.( |$)/.exec(message)?.[1] ?? message)
}

const IMAGE_TROUBLES = ['ErrImagePull', 'ImagePullBackOff', 'ErrImageNeverPull', 'InvalidImageName']
const STARTING = ['ContainerCreating', 'PodInitializing']

function troubleOf(container: ContainerStatus, image = 'its image'): string | undefined {
  const { state, restartCount } = container
  const { reason, message } = state?.waiting ?? {}
  const ended = endOf(container)
  if (reason !== undefined && IMAGE_TROUBLES.includes(reason)) return `cannot get ${image} (${reason})`
  if (reason !== undefined && reason !== 'CrashLoopBackOff')
    return STARTING.includes(reason) ? undefined : `does not start (${quoted(message ?? reason)})`
  if (reason === undefined && ended === undefined) return undefined
  const how = ended?.exitCode === undefined ? 'crashes' : `ends with exit code ${ended.exitCode}`
  const words = [reason, ended?.reason].filter(word => word !== undefined && word !== 'Error')
  return `${how} (${[...words, times(restartCount, 'restarted')].join(', ')})`
}
