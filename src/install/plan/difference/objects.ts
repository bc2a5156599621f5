/** Which objects does the run create, change or delete, and which edits of the user's does it reset? */
import { SECRET } from '../../../control/configure/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { type Finding, warning } from '../../finding.ts'
import { isSameObject, titleOf, type Workload } from '../../objects.ts'
import { isComponent, isRolling, isWorkload, type Running } from '../../running.ts'
import { AGENT } from '../high-availability.ts'
import { placementOf } from '../keep.ts'
import type { Trial } from '../observation.ts'
import { type UnmetField, unmetFields } from './fields.ts'

export interface ObjectChanges {
  readonly created: readonly KubeObject[]
  /** The workloads that get new Pods. */
  readonly restarted: readonly Workload[]
  /** The workloads that stay as they are, but whose rollout has not ended. */
  readonly unfinished: readonly Workload[]
  /** All others that change. */
  readonly updated: readonly KubeObject[]
  readonly deleted: readonly KubeObject[]
}

/** Helm runs a hook in each upgrade, and the chart's Secret records that run. The values decide both. */
export function isLasting({ metadata }: KubeObject): boolean {
  return metadata.annotations?.['helm.sh/hook'] === undefined && metadata.name !== SECRET
}

const counterpartIn = (objects: readonly KubeObject[], object: KubeObject) =>
  objects.find(one => isSameObject(one, object))

export function objectChanges({ objects, live, former }: Trial): ObjectChanges {
  const created: KubeObject[] = []
  const restarted: Workload[] = []
  const unfinished: Workload[] = []
  const updated: KubeObject[] = []
  for (const wanted of objects.filter(isLasting)) {
    const actual = counterpartIn(live, wanted)
    const paths = actual ? changedPaths(wanted, actual, counterpartIn(former, wanted)) : []
    if (actual === undefined) created.push(wanted)
    else if (isWorkload(wanted) && paths.some(path => path.startsWith('spec.template.'))) restarted.push(wanted)
    else if (paths.length > 0) updated.push(wanted)
    else if (isWorkload(actual) && !hasRolledOut(actual)) unfinished.push(actual)
  }
  const deleted = former.filter(isLasting).filter(object => counterpartIn(objects, object) === undefined)
  return { created, restarted, unfinished, updated, deleted }
}

/** A field goes if the former manifest has set it, and the new one does not. */
function changedPaths(wanted: KubeObject, actual: KubeObject, former = wanted): string[] {
  const pathsOf = (fields: readonly UnmetField[]) => fields.map(({ path }) => path)
  const goneAlready = pathsOf(unmetFields(former, actual))
  const removed = pathsOf(unmetFields(former, wanted)).filter(path => !goneAlready.includes(path))
  return [...pathsOf(unmetFields(wanted, actual)), ...removed]
}

/** As `kubectl rollout status` judges it. */
function hasRolledOut(workload: Workload): boolean {
  const { kind, metadata, spec, status = {} } = workload
  if (!isRolling(workload)) return true
  if ((status.observedGeneration ?? 0) < (metadata.generation ?? 0)) return false
  const wanted = kind === 'DaemonSet' ? status.desiredNumberScheduled : spec.replicas
  const counts =
    kind === 'DaemonSet'
      ? [status.updatedNumberScheduled, status.numberAvailable]
      : [status.replicas, status.updatedReplicas, status.availableReplicas]
  return counts.every((count = 0) => count === (wanted ?? 0))
}

/** What was changed in the objects of a Helm release, past Helm. Their values may be passwords, and are not shown. */
export function* checkEdits({ objects, live, former }: Trial): Iterable<Finding> {
  for (const wanted of objects.filter(isLasting)) {
    const [actual, applied] = [counterpartIn(live, wanted), counterpartIn(former, wanted)]
    if (actual === undefined) continue
    const deleted = applied ? unmetFields(applied, actual).filter(({ isMissing }) => isMissing) : []
    const edits = unmetFields(wanted, actual).flatMap(({ path, isMissing, writers }) => {
      const shown = path.replace(/^spec\.template\.spec\./, '')
      if (isMissing) return deleted.some(one => one.path === path) ? `${shown} (deleted)` : []
      // Helm's name in managedFields is that of its program file.
      const others = writers.filter(name => !name.includes('helm'))
      return others.length > 0 ? `${shown} (set by ${others.join(', ')})` : []
    })
    if (edits.length > 0)
      yield warning([`${titleOf(wanted)} loses these edits, unless you give them as values:`, ...edits].join('\n  '))
  }
}

/** Helm leaves a field that its manifests do not have, so such an edit outlasts every run. */
export function checkAddedPlacement({ objects, live, former }: Trial): Finding[] {
  return live.filter(isWorkload).flatMap(actual => {
    const manifests = [objects, former].flatMap(some => counterpartIn(some, actual) ?? [])
    return warningOnPlacement(actual, manifests, 'the chart')
  })
}

/** Manifests keep their placement, and the node agent must run where the speakers do. */
export function checkAgentPlacement({ main, workloads }: Running): Finding[] {
  const agent = workloads.find(workload => isComponent(workload, AGENT))
  return agent ? warningOnPlacement(agent, [main], 'the speakers') : []
}

/** Names the fields of the placement that none of the `references` has. */
function warningOnPlacement(actual: Workload, references: readonly KubeObject[], source: string): Finding[] {
  const placement = { metadata: { name: '' }, spec: { template: { spec: placementOf(actual) } } }
  const [first = [], ...others] = references.map(reference =>
    unmetFields(placement, reference).flatMap(({ path, isMissing }) => (isMissing ? path : [])),
  )
  const added = first.filter(path => others.every(paths => paths.includes(path)))
  if (added.length === 0) return []
  const title = `${titleOf(actual)} keeps these fields, which decide where its Pods run, and are not from ${source}:`
  return [warning([title, ...added.map(path => path.replace('spec.template.spec.', ''))].join('\n  '))]
}
