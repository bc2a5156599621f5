/** Compares label selectors where the objects that they select are not known. */
import { type LabelSelector, type SelectorRequirement, selectedKeys, selectorMatches } from './labels.ts'

/** One of them must match. An empty list matches everything. */
type Selectors = readonly LabelSelector[]

/** Whether an object can have labels that both lists match. */
export function mayOverlap(a: Selectors, b: Selectors): boolean {
  return somePair(a, b, areCompatible)
}

/** Whether both lists match the same object, provided that each selector matches some object. */
export function mustOverlap(a: Selectors, b: Selectors): boolean {
  return somePair(a, b, (one, other) => areCompatible(one, other) && (implies(one, other) || implies(other, one)))
}

function somePair(a: Selectors, b: Selectors, holds: (one: LabelSelector, other: LabelSelector) => boolean): boolean {
  const orAll = (selectors: Selectors): Selectors => (selectors.length === 0 ? [{}] : selectors)
  return orAll(a).some(one => orAll(b).some(other => holds(one, other)))
}

function areCompatible(a: LabelSelector, b: LabelSelector): boolean {
  return selectedKeys([a, b]).every(key => matchesByValue(a, b, key).some(([inA, inB]) => inA && inB))
}

/** Whether `b` matches all that `a` matches. */
function implies(a: LabelSelector, b: LabelSelector): boolean {
  return selectedKeys([b]).every(key => matchesByValue(a, b, key).every(([inA, inB]) => !inA || inB))
}

/** No valid selector names this value. */
const OTHER_VALUE = '*'

/** Whether each selector allows the label to be absent, to have each value that they name, and to have another. */
function matchesByValue(a: LabelSelector, b: LabelSelector, key: string): boolean[][] {
  const requirements = [requirementsOn(key, a), requirementsOn(key, b)]
  const values = [...requirements.flat().flatMap(({ values = [] }) => values), OTHER_VALUE]
  const labelSets = [{}, ...values.map(value => ({ [key]: value }))]
  return labelSets.map(labels => requirements.map(matchExpressions => selectorMatches({ matchExpressions }, labels)))
}

function requirementsOn(
  key: string,
  { matchLabels = {}, matchExpressions = [] }: LabelSelector,
): SelectorRequirement[] {
  const exact = Object.hasOwn(matchLabels, key) ? [{ key, operator: 'In', values: [matchLabels[key]!] }] : []
  return [...exact, ...matchExpressions.filter(requirement => requirement.key === key)]
}
