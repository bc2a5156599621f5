/** The golden cases of `metallbctl diagnose`: what was read from a cluster, stored as its differences from another. */
import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { parse } from 'yaml'
import type { ServiceFacts } from '../../inspect/diagnose/index.ts'
import type { SpeakerState } from '../../speaker-api/index.ts'

export const GOLDEN = join(import.meta.dirname, '../../../test/golden/diagnose')

export interface Recording extends ServiceFacts {
  /** The words after `metallbctl diagnose`. */
  readonly about: string
  /** What the speakers say about all their sessions. */
  readonly states: readonly SpeakerState[]
}

/**
 * A value for each path; null removes one. The steps of a path are separated by spaces. In a list a step is the name of
 * an element, its node or its index; `*` is every element, and an unknown name adds one.
 */
type Changes = Readonly<Record<string, unknown>>

/** Without `base`, the changes are all there is. */
type Stored = Changes & { readonly base?: string }

export function caseNames(): string[] {
  return readdirSync(GOLDEN).flatMap(file => /^(.*)\.yaml$/.exec(file)?.[1] ?? [])
}

const recordings = new Map<string, Recording>()

export function recordingOf(name: string): Recording {
  if (!recordings.has(name)) recordings.set(name, read(name))
  return recordings.get(name)!
}

function read(name: string): Recording {
  const { base, ...changes } = parse(readFileSync(join(GOLDEN, `${name}.yaml`), 'utf8')) as Stored
  const start: unknown = base === undefined ? {} : recordingOf(base)
  return Object.entries(changes).reduce((tree, [path, value]) => set(tree, path.split(' '), value), start) as Recording
}

type Tree = Readonly<Record<string, unknown>>

function set(tree: unknown, [step, ...rest]: readonly string[], value: unknown): unknown {
  if (step === undefined) return value ?? undefined
  if (!Array.isArray(tree)) {
    const { [step]: before, ...others } = (tree ?? {}) as Tree
    const after = set(before, rest, value)
    return after === undefined ? others : { ...(tree as Tree), [step]: after }
  }
  const isMeant = (element: unknown, index: number) => ['*', String(index), nameOf(element)].includes(step)
  if (tree.some(isMeant))
    return tree.flatMap((element, index) =>
      isMeant(element, index) ? [set(element, rest, value) ?? []].flat() : [element],
    )
  if (rest.length > 0 || value === null) throw new Error(`the list has no element ${step}`)
  return [...tree, value]
}

function nameOf(element: unknown): string | undefined {
  const { metadata, node, name } = (element ?? {}) as { metadata?: { name?: string }; node?: string; name?: string }
  return metadata?.name ?? node ?? name
}

/** The changes that make `after` of `before`. */
export function changesFrom(before: unknown, after: unknown, path: readonly string[] = []): Changes {
  if (isDeepStrictEqual(before, after)) return {}
  const [old, now] = [partsOf(before), partsOf(after)]
  if (old === undefined || now === undefined) return { [path.join(' ')]: after ?? null }
  const steps = [...new Set([...Object.keys(old), ...Object.keys(now)])]
  return Object.assign({}, ...steps.map(step => changesFrom(old[step], now[step], [...path, step])))
}

/** By step. Undefined for what is stored as a whole. */
function partsOf(value: unknown): Tree | undefined {
  if (typeof value !== 'object' || value === null) return undefined
  const parts = Array.isArray(value) ? value.map(element => [nameOf(element), element]) : Object.entries(value)
  return parts.every(([step]) => step !== undefined && !step.includes(' ')) ? Object.fromEntries(parts) : undefined
}
