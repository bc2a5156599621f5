/** Computes the patches with which kustomize makes one flavour of another. */
import { isDeepStrictEqual } from 'node:util'
import type { PodTemplate } from '../../src/api/index.ts'
import { type Fields, isFields } from '../../src/core/collections/fields.ts'
import type { Rendered } from './helm.ts'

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

/**
 * A JSON patch that adds the new arguments of the workload. A merge patch would replace those that a user has added.
 */
export function addedArguments(before: readonly Rendered[], after: readonly Rendered[]): Fields[] {
  const old = argumentsOf(before)
  return argumentsOf(after)
    .filter(value => !old.includes(value))
    .map(value => ({ op: 'add', path: '/spec/template/spec/containers/0/args/-', value }))
}

/** A strategic merge patch with only the PriorityClass and the resources of the workload. */
export function priorityPatch(objects: readonly Rendered[]): Fields {
  const { apiVersion, kind, metadata, spec } = workloadIn(objects)
  const { priorityClassName, containers } = spec.template.spec
  const { name, resources: wanted } = containers[0]!
  const { requests } = wanted as { requests: Fields }
  // null removes what made the Pod Burstable without a request, and what a LimitRange or a quota could refuse.
  const resources = {
    limits: { memory: null },
    requests: { ...requests, memory: null },
  }
  return {
    apiVersion,
    kind,
    metadata: { name: metadata.name, namespace: metadata.namespace },
    spec: { template: { spec: { priorityClassName, containers: [{ name, resources }] } } },
  }
}

function workloadIn(objects: readonly Rendered[]) {
  const workload = objects.find(({ kind }) => kind === 'Deployment' || kind === 'DaemonSet')
  return workload as Rendered & { spec: { template: PodTemplate } }
}

function argumentsOf(objects: readonly Rendered[]): string[] {
  return workloadIn(objects).spec.template.spec.containers[0]!.args ?? []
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
