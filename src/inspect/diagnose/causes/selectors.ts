/** Says what a selector wants, and what is there instead. */
import { formatSelector, type LabelSelector, type Labels } from '../../../core/kubernetes/labels.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { EXCLUDE_LABEL } from '../../../core/kubernetes/service.ts'
import { nearest } from '../../../core/text/nearest.ts'
import { shortList } from '../../../core/text/words.ts'
import type { Cluster } from '../../source/index.ts'

/** `rack=b, no label zone`. */
export function labelsUnder(keys: readonly string[], labels: Labels): string {
  return keys.map(key => (Object.hasOwn(labels, key) ? `${key}=${labels[key]}` : `no label ${key}`)).join(', ')
}

/** `wants rack=a; n1 has rack=b; n2 has no label rack`. */
export function wantedAndFound(selectors: readonly LabelSelector[], objects: readonly KubeObject[], kind = ''): string {
  const keys = keysOf(selectors)
  const found = objects.map(({ metadata: { name, labels = {} } }) =>
    `${kind} ${name} has ${foundUnder(keys, labels)}`.trim(),
  )
  return `wants ${selectors.map(formatSelector).join(' or ')}; ${shortList(found, '; ')}`
}

/** What a selector of nodes wants, and what the nearest node has, or all of them. */
export function missedNodes(selectors: readonly LabelSelector[], { snapshot }: Cluster) {
  const nodes = nearestFirst(snapshot.nodes ?? [], keysOf(selectors))
  return { first: wantedAndFound(selectors, nodes.slice(0, 1)), all: wantedAndFound(selectors, nodes) }
}

/** A key with a prefix is too long to stand twice in a headline. */
export function foundUnder(keys: readonly string[], labels: Labels): string {
  const [key = ''] = keys
  if (keys.length > 1 || !key.includes('/')) return labelsUnder(keys, labels)
  return Object.hasOwn(labels, key) ? `the value "${labels[key]}"` : 'no such label'
}

/** The best examples for a selector that misses: nodes that have most of its keys, and then those that may announce. */
export function nearestFirst<Node extends KubeObject>(nodes: readonly Node[], keys: readonly string[]): Node[] {
  const rank = ({ metadata: { labels = {} } }: Node) =>
    2 * keys.filter(key => Object.hasOwn(labels, key)).length + Number(!Object.hasOwn(labels, EXCLUDE_LABEL))
  return nodes.toSorted((a, b) => rank(b) - rank(a))
}

export function keysOf(selectors: readonly LabelSelector[]): string[] {
  const keys = selectors.flatMap(({ matchLabels = {}, matchExpressions = [] }) => [
    ...Object.keys(matchLabels),
    ...matchExpressions.map(({ key }) => key),
  ])
  return [...new Set(keys)]
}

/** Whether a wanted value is there under any key, or nearly so under its own. */
export function isAlike(selector: Labels, labels: Labels): boolean {
  return Object.entries(selector).some(([key, wanted]) => {
    const value = labels[key] ?? ''
    const isPart = value !== '' && (value.includes(wanted) || wanted.includes(value))
    return isPart || Object.values(labels).includes(wanted) || nearest(wanted, [value]) !== undefined
  })
}
