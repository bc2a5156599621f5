/** Computes the patches with which kustomize makes one flavour of another. */
import { isDeepStrictEqual } from 'node:util'
import { type Fields, isFields, type Rendered } from './chart.ts'

/** A strategic merge patch for each object that differs. They only add and replace: no flavour removes anything. */
export function patches(before: readonly Rendered[], after: readonly Rendered[]): Fields[] {
  return after.flatMap(object => {
    const { apiVersion, kind, metadata } = object
    const old = before.find(other => other.kind === kind && other.metadata.name === metadata.name)
    if (isDeepStrictEqual(old, object)) return []
    const { spec } = difference(old, object) as Fields
    return { apiVersion, kind, metadata: { name: metadata.name, namespace: metadata.namespace }, spec }
  })
}

function difference(before: unknown, after: unknown): unknown {
  if (isFields(before) && isFields(after)) {
    const changed = Object.keys(after).filter(key => key === 'name' || !isDeepStrictEqual(before[key], after[key]))
    return Object.fromEntries(changed.map(key => [key, difference(before[key], after[key])]))
  }
  if (!isNamedList(before) || !isNamedList(after)) return after
  const old = (item: Fields) => before.find(({ name }) => name === item.name)
  return after.filter(item => !isDeepStrictEqual(old(item), item)).map(item => difference(old(item), item))
}

/** Kustomize merges lists of containers, variables and the like, and replaces all others. */
const isNamedList = (value: unknown): value is Fields[] =>
  Array.isArray(value) && value.every(item => isFields(item) && 'name' in item)
