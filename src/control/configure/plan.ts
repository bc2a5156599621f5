/** The webhook checks each write among the objects that are stored then. This finds an order that it admits. */
import { groupObjects } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { refusalsOf, sequenceFor } from '../controller/webhooks/index.ts'
import { type Change, isFromValues, isSameObject, KINDS } from './change.ts'
import { checkValues, InvalidValues } from './problems.ts'

export interface Step {
  readonly action: 'apply' | 'delete'
  readonly object: KubeObject
  /** The webhook refuses it until earlier steps are done, and so in a dry run. */
  readonly needsEarlierSteps?: boolean
}

/** Only an object that the values no longer have is deleted, and as late as possible. @throws InvalidValues */
export function plan(change: Change): Step[] {
  checkValues(change)
  const { wanted, stored, nodes, parse } = change
  const refusals = (object: KubeObject, among: readonly KubeObject[]) =>
    refusalsOf(object, groupObjects([...among, ...nodes]), parse)
  const removed = stored.filter(object => isFromValues(object) && !wanted.some(other => isSameObject(object, other)))
  let toApply = byKind(wanted)
  let toDelete = byKind(removed).reverse()
  let current = stored
  const steps: Step[] = []
  while (toApply.length > 0) {
    const admitted = toApply.find(object => refusals(object, current).length === 0)
    if (admitted !== undefined) {
      steps.push({ action: 'apply', object: admitted, needsEarlierSteps: refusals(admitted, stored).length > 0 })
      toApply = without(admitted, toApply)
      current = [...without(admitted, current), admitted]
      continue
    }
    // A renamed object conflicts with its former self.
    const blocked = toApply[0]!
    const obstacle = toDelete.find(({ kind }) => kind === blocked.kind) ?? toDelete[0]
    if (obstacle === undefined) {
      const problems = refusals(blocked, current)
      const sequence = sequenceFor(blocked, problems)
      throw new InvalidValues(problems.map(problem => ({ ...problem, hint: sequence ?? problem.hint })))
    }
    steps.push({ action: 'delete', object: obstacle })
    toDelete = without(obstacle, toDelete)
    current = without(obstacle, current)
  }
  return [...steps, ...toDelete.map((object): Step => ({ action: 'delete', object }))]
}

function byKind(objects: readonly KubeObject[]): KubeObject[] {
  return KINDS.flatMap(({ kind }) => objects.filter(object => object.kind === kind))
}

function without(object: KubeObject, objects: readonly KubeObject[]): KubeObject[] {
  return objects.filter(other => !isSameObject(object, other))
}
