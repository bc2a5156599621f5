/** Warns of what `metallbctl validate` finds in the whole configuration once the object is stored. */
import {
  type ConfigSnapshot,
  lintConfig,
  lintFamilies,
  lintRouteAttributes,
  type ParseOptions,
  parseConfig,
} from '../../../api/index.ts'
import { formatProblem, type Problem } from '../../../core/config/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { Endpoint } from './endpoints.ts'
import { linesOf } from './message.ts'
import { changedBy } from './validate.ts'

/**
 * The problems of the object, and those that it causes in others, except the messages in `given`. An error is no
 * refusal here: upstream admits the object, and the next request may change the others.
 */
export function warningsAbout(
  endpoint: Endpoint,
  object: KubeObject,
  stored: ConfigSnapshot,
  parse: ParseOptions,
  given: readonly string[],
): string[] {
  const after = problemsIn(changedBy(endpoint, object, stored), parse).filter(({ message }) => !given.includes(message))
  const isOwn = ({ kind, name }: Problem) => kind === endpoint.kind && name === object.metadata.name
  const before = new Set(after.every(isOwn) ? [] : problemsIn(stored, parse).map(formatProblem))
  const found = after.filter(problem => isOwn(problem) || !before.has(formatProblem(problem)))
  const errors = linesOf(found.filter(({ severity }) => severity === 'error'))
  return [
    ...errors.map(line => `speakers keep their last valid configuration until this is corrected: ${line}`),
    ...linesOf(found.filter(({ severity }) => severity === 'warning')),
  ]
}

function problemsIn(snapshot: ConfigSnapshot, parse: ParseOptions): Problem[] {
  const parsed = parseConfig(snapshot, parse)
  // Objects arrive one by one: a correct file has its pool before the advertisement.
  const mistakes = lintConfig(snapshot).filter(({ transient }) => !transient)
  if ('problems' in parsed) return [...parsed.problems, ...mistakes]
  const { config, warnings } = parsed
  return [...warnings, ...lintFamilies(config), ...lintRouteAttributes(config, snapshot), ...mistakes]
}
