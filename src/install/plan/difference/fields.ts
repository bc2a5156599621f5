/** Compares a manifest with the object that the API server has stored for it, field by field. */
import { type Fields, isFields } from '../../../core/collections/fields.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { amountOf } from '../../objects.ts'

export interface UnmetField {
  /** Such as `spec.template.spec.containers[speaker].image`. */
  readonly path: string
  readonly isMissing: boolean
  /** The programs that have written its present value, such as `kubectl-edit`. */
  readonly writers: readonly string[]
}

/** An entry of `managedFields`. While two objects are compared, `fieldsV1` follows them down. */
interface Writer {
  readonly manager: string
  readonly fieldsV1: Fields
}

/** kubectl and the API server write these by themselves. */
const BOOKKEEPING = /^metadata\.annotations\.(kubectl\.kubernetes\.io\/last-applied|deprecated\.daemonset\.)/
const QUANTITY = /\.(requests|limits)\.[^.]+$|\.sizeLimit$/

/** The fields that `wanted` sets and `actual` does not have so. Defaults and other further fields do not count. */
export function unmetFields(wanted: KubeObject, actual: KubeObject): UnmetField[] {
  const { labels, annotations } = wanted.metadata
  const { managedFields = [] } = actual.metadata as { managedFields?: Writer[] }
  const settings = { ...wanted, apiVersion: undefined, status: undefined, metadata: { labels, annotations } }
  return compare(settings, actual, '', managedFields).filter(({ path }) => !BOOKKEEPING.test(path))
}

function compare(wanted: unknown, actual: unknown, path: string, writers: readonly Writer[]): UnmetField[] {
  const unmet = [{ path, isMissing: actual === undefined, writers: writers.map(({ manager }) => manager) }]
  if (wanted === undefined || wanted === null) return []
  if (actual === undefined || actual === null) return isEmpty(wanted) ? [] : unmet
  if (isFields(wanted) && isFields(actual))
    return Object.entries(wanted).flatMap(([name, value]) => {
      const inner = within(writers, key => key === `f:${name}`)
      return compare(value, actual[name], path === '' ? name : `${path}.${name}`, inner)
    })
  if (!Array.isArray(wanted) || !Array.isArray(actual)) return isSameValue(wanted, actual, path) ? [] : unmet
  // Kubernetes merges lists of named items, such as containers, and replaces other lists as a whole.
  if (wanted.length > 0 && wanted.every(item => item?.name !== undefined))
    return wanted.flatMap(item => {
      // A volume can be mounted more than once.
      const namesakes = actual.filter(({ name }) => name === item.name)
      const present = namesakes.find(({ mountPath }) => mountPath === item.mountPath) ?? namesakes[0]
      const inner = within(writers, key => isKeyOf(present, key))
      return compare(item, present, `${path}[${item.name}]`, inner)
    })
  const isMet = (item: unknown, index: number) => compare(item, actual[index], path, []).length === 0
  return wanted.length === actual.length && wanted.every(isMet) ? [] : unmet
}

/** The API server drops such values. */
function isEmpty(value: unknown): boolean {
  if (isFields(value)) return Object.values(value).every(isEmpty)
  return Array.isArray(value) ? value.length === 0 : !value
}

/** The API server rewrites a quantity, such as 0.1 to 100m. */
function isSameValue(wanted: unknown, actual: unknown, path: string): boolean {
  if (!QUANTITY.test(path)) return wanted === actual
  return amountOf(String(wanted)).toPrecision(12) === amountOf(String(actual)).toPrecision(12)
}

/** An entry without further keys stands for the whole value. */
function within(writers: readonly Writer[], isKey: (key: string) => boolean): Writer[] {
  return writers.flatMap(({ manager, fieldsV1 = {} }) => {
    const keys = Object.keys(fieldsV1)
    const key = keys.find(isKey)
    if (keys.length === 0) return { manager, fieldsV1 }
    return key === undefined ? [] : { manager, fieldsV1: fieldsV1[key] as Fields }
  })
}

/** The key of a list's item is such as `k:{"name":"speaker"}`. */
function isKeyOf(item: Fields | undefined, key: string): boolean {
  return (
    key.startsWith('k:') && Object.entries(JSON.parse(key.slice(2))).every(([name, value]) => item?.[name] === value)
  )
}
