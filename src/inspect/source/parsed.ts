/** Parses the configuration of a cluster or of files. A cluster has Nodes, but files may leave them out. */
import { type ConfigSnapshot, type ParsedConfig, type ParseOptions, parseConfig } from '../../api/index.ts'
import { memoized } from '../../core/collections/memoized.ts'
import type { Problem } from '../../core/config/index.ts'
import type { LabelSelector } from '../../core/kubernetes/labels.ts'
import { mayOverlap, mustOverlap } from '../../core/kubernetes/selector-overlap.ts'

/** Without Nodes, two objects conflict if their selectors show that they share a node. */
export function parseSnapshot(snapshot: ConfigSnapshot, options: ParseOptions = {}): ParsedConfig {
  return parseConfig(snapshot, lacksNodes(snapshot) ? { ...options, shareNode: mustOverlap } : options)
}

/** Parses each snapshot once. With 1,000 pools that takes 0.1 s, and a status asks for it with every diagnosis. */
export const parsedConfig = memoized((snapshot: ConfigSnapshot) => parseSnapshot(snapshot))

/** A sentence for each pair of objects on which other Nodes would change the verdict of `parseSnapshot`. */
export function nodeAssumptions(snapshot: ConfigSnapshot, options: ParseOptions = {}): string[] {
  if (!lacksNodes(snapshot)) return []
  const conflicts = (shareNode: ParseOptions['shareNode']) =>
    conflictingPairs(parseConfig(snapshot, { ...options, shareNode }))
  const possible = conflicts(mayOverlap)
  if (possible.length === 0) return []
  const reported = conflicts(mustOverlap)
  const certain = conflicts((a, b) => selectsAll(a) && selectsAll(b))
  return [
    ...reported
      .filter(pair => !certain.includes(pair))
      .map(pair => `the files have no Nodes: the nodeSelectors of ${pair} are assumed to match some node`),
    ...possible
      .filter(pair => !reported.includes(pair))
      .map(pair => `the files have no Nodes: ${pair} are assumed to select different nodes, or else they conflict`),
  ]
}

function lacksNodes({ nodes }: ConfigSnapshot): boolean {
  return nodes?.length === 0
}

function selectsAll(selectors: readonly LabelSelector[]): boolean {
  return selectors.length === 0
}

function conflictingPairs(parsed: ParsedConfig): string[] {
  const pairOf = ({ kind, name, conflictsWith }: Problem) =>
    conflictsWith === undefined ? [] : `${kind}s ${conflictsWith} and ${name}`
  return [...new Set(('problems' in parsed ? parsed.problems : parsed.warnings).flatMap(pairOf))]
}
