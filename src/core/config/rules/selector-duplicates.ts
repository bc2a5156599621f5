/** Finds duplicates in a list of selectors. */
import {
  formatRequirement,
  formatSelector,
  type LabelSelector,
  type SelectorRequirement,
} from '../../kubernetes/labels.ts'
import { excerpt } from '../../text/excerpt.ts'
import type { Finding } from '../problems.ts'
import { firstDuplicate } from './duplicates.ts'

/** `field` is the list's name in the message. The order of values does not matter, the order of expressions does. */
export function selectorDuplicates(selectors: readonly LabelSelector[], field: string): Finding[] {
  const findings: Finding[] = []
  for (const [index, { matchExpressions = [] }] of selectors.entries()) {
    for (const [at, { values = [] }] of matchExpressions.entries()) {
      const value = firstDuplicate(values)?.value
      if (value === undefined) continue
      const message = `duplicate definition of match expression value in label selector "${excerpt(value)}"`
      findings.push({ path: `[${index}].matchExpressions[${at}].values`, message })
    }
    const expressions = matchExpressions.map(sorted)
    const duplicate = firstDuplicate(expressions.map(requirement => JSON.stringify(requirement)))
    if (duplicate === undefined) continue
    const expression = excerpt(formatRequirement(expressions[duplicate.index]!))
    const message = `duplicate definition of match expressions "${expression}"`
    findings.push({ path: `[${index}].matchExpressions[${duplicate.index}]`, message })
  }
  const normal = selectors.map(selector => ({ ...selector, matchExpressions: selector.matchExpressions?.map(sorted) }))
  const duplicate = firstDuplicate(normal.map(identity))
  if (duplicate !== undefined)
    findings.push({
      path: `[${duplicate.index}]`,
      message: `duplicate definition of ${field} "${excerpt(formatSelector(normal[duplicate.index]!))}"`,
      hint: 'remove one of the two equal selectors',
    })
  return findings
}

function sorted({ key, operator, values = [] }: SelectorRequirement): SelectorRequirement {
  return { key, operator, values: [...values].sort() }
}

function identity({ matchLabels = {}, matchExpressions = [] }: LabelSelector): string {
  return JSON.stringify([Object.entries(matchLabels).sort(([a], [b]) => (a < b ? -1 : 1)), matchExpressions])
}
