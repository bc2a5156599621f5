/** Runs Helm on the chart, and shows what a value changes in its objects. */
import assert from 'node:assert/strict'
import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { parse } from 'yaml'
import { type Output, run } from '../../../src/lab/host/command.ts'
import { KUBERNETES } from '../programs.ts'
import { whyNotInstalled } from '../skip.ts'
import { type Manifest, parseManifests } from './manifests.ts'

export const CHART = 'deploy/helm/metallb'
const NAMESPACE = 'metallb-system'

/** The one that tools/setup.sh installs, or that of the machine. */
const INSTALLED = join(KUBERNETES, 'helm')
export const HELM = existsSync(INSTALLED) ? INSTALLED : 'helm'

/** The reason to skip tests with Helm, or false. */
export const helmMissing = () => whyNotInstalled(HELM) ?? false

export type Values = Readonly<Record<string, unknown>>

/** With the values as its standard input, for `--values -`. */
export function helm(args: readonly string[], values: Values = {}, env: Readonly<Record<string, string>> = {}) {
  return run([HELM, ...args], { input: JSON.stringify(values), env })
}

export function template(values: Values, release = 'metallb'): Promise<Output> {
  return helm(['template', release, CHART, '--namespace', NAMESPACE, '--values', '-'], values)
}

export async function render(values: Values, release?: string): Promise<Manifest[]> {
  const { code, stdout, stderr } = await template(values, release)
  assert.equal(code, 0, stderr)
  return parseManifests(stdout)
}

/** `{ a: { b: 1 } }` of `a.b` and 1. */
export function valueAt(path: string, value: unknown): Values {
  return path.split('.').reduceRight((inner, key) => ({ [key]: inner }), value) as Values
}

export function merged(one: Values, other: Values): Values {
  const both = { ...one }
  for (const [key, value] of Object.entries(other))
    both[key] = isRecord(both[key]) && isRecord(value) ? merged(both[key], value) : value
  return both
}

const isRecord = (value: unknown): value is Values =>
  typeof value === 'object' && value !== null && !Array.isArray(value)

/** The paths of the values that hold no further ones. */
export function pathsOf(values: Values, prefix = ''): string[] {
  return Object.entries(values).flatMap(([key, value]) =>
    isRecord(value) && Object.keys(value).length > 0 ? pathsOf(value, `${prefix}${key}.`) : `${prefix}${key}`,
  )
}

export const valuesOf = (chart: string): string[] => pathsOf(parse(readFileSync(`${chart}/values.yaml`, 'utf8')))

/**
 * Each field of each object as a line: `DaemonSet metallb-speaker spec.template.spec.containers[speaker].args[]:
 * --port=9120`.
 */
export function linesOf(objects: readonly Manifest[]): Set<string> {
  const lines = (value: unknown, path: string): string[] => {
    if (Array.isArray(value)) return value.flatMap(item => lines(item, `${path}[${item?.name ?? ''}]`))
    if (!isRecord(value)) return [`${path}: ${value}`]
    return Object.entries(value).flatMap(([key, inner]) =>
      lines(inner, `${path}${path.endsWith(' ') ? '' : '.'}${key}`),
    )
  }
  return new Set(objects.flatMap(object => lines(object, `${object.kind} ${object.metadata.name} `)))
}
