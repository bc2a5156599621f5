/** Reports what is wrong with the selector fields of one object. */

import { firstDuplicate, selectorDuplicates, selectorErrors } from '../../core/config/rules/index.ts'
import { formatSelector, type LabelSelector, selects } from '../../core/kubernetes/labels.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import type { ObjectReport } from './objects.ts'
import type { Labelled } from './snapshot.ts'

export interface SelectorField {
  /** Path of the list, e.g. `spec.nodeSelectors`. */
  readonly path: string
  readonly selectors: readonly LabelSelector[]
  /** The text before and after the selector in the message about an invalid one. */
  readonly invalid: readonly [before: string, after?: string]
  /** A prefix for every message. */
  readonly context?: string
}

/** Reports duplicate and invalid selectors. Returns the valid ones. */
export function checkSelectors(field: SelectorField, on: ObjectReport): LabelSelector[] {
  const { path, selectors, context = '' } = field
  const name = path.slice(path.lastIndexOf('.') + 1)
  for (const { message, ...rest } of selectorDuplicates(selectors, name))
    on.error({ ...rest, message: context + message, path: path + rest.path })
  return selectors.filter((selector, index) => checkSelector(field, selector, `${path}[${index}]`, on))
}

/** Reports an invalid selector. */
export function checkSelector(
  { invalid: [before, after = ''], context = '' }: Pick<SelectorField, 'invalid' | 'context'>,
  selector: LabelSelector,
  path: string,
  on: ObjectReport,
): boolean {
  const errors = selectorErrors(selector)
  for (const { message, ...rest } of errors) {
    const shown = `${before} "${excerpt(formatSelector(selector))}"${after}: ${message}`
    on.error({ ...rest, message: context + shown, path: path + rest.path })
  }
  return errors.length === 0
}

/** Reports duplicate strings in a list. */
export function checkUnique(list: readonly string[], path: string, field: string, on: ObjectReport): void {
  const duplicate = firstDuplicate(list)
  if (duplicate === undefined) return
  on.error({
    path: `${path}[${duplicate.index}]`,
    message: `duplicate definition of ${field} "${excerpt(duplicate.value)}"`,
  })
}

/** The names of all objects that a selector matches. Without selectors, all names. */
export function selectedNames(selectors: readonly LabelSelector[] | undefined, from: readonly Labelled[]): Set<string> {
  return new Set(from.filter(({ labels }) => selects(selectors, labels)).map(({ name }) => name))
}
