/** Parses label and field selectors of query parameters (apimachinery labels.Parse, fields.ParseSelector). */
import { parseLabelSelector } from '../../core/kubernetes/selector-text.ts'
import { badRequest } from './errors.ts'
import { type KubeJson, valueAt } from './object.ts'

export type Filter = (object: KubeJson) => boolean

/** Returns undefined for an empty selector. Throws 400 for an invalid one. */
export function labelFilter(text: string): Filter | undefined {
  if (text.trim() === '') return undefined
  const parsed = parseLabelSelector(text)
  if ('error' in parsed) throw badRequest(parsed.error)
  return ({ metadata }) => parsed.test(metadata.labels ?? {})
}

/** `selectable`: the paths that the kind supports besides metadata.name and metadata.namespace. */
export function fieldFilter(text: string, selectable: readonly string[]): Filter | undefined {
  const terms = text.split(',').filter(term => term !== '')
  if (terms.length === 0) return undefined
  const tests = terms.map(term => fieldTest(term, ['metadata.name', 'metadata.namespace', ...selectable]))
  return object => tests.every(test => test(object))
}

function fieldTest(term: string, selectable: readonly string[]): Filter {
  const parts = /^([^=!]+)(==|=|!=)(.*)$/.exec(term)
  if (parts === null) throw badRequest(`invalid selector: '${term}'; can't understand '${term}'`)
  const [, path, operator, escaped] = parts as unknown as [string, string, string, string]
  if (!selectable.includes(path)) throw badRequest(`field label not supported: ${path}`)
  const value = escaped.replace(/\\([\\,=])/g, '$1')
  return object => (String(valueAt(object, path) ?? '') === value) === (operator !== '!=')
}
