/** Each alias repeats the value of its anchor, so a few lines can stand for gigabytes. */
import { type Document, isAlias, isCollection, isNode, isPair } from 'yaml'

/** The library searches all of them for each alias. */
const MAX_NAMES = 10_000
const TOO_MANY = `this object has more than ${MAX_NAMES.toLocaleString('en')} anchors and aliases, which is the limit`

/**
 * The number of characters that the aliases stand for. Infinite if a value contains its own alias.
 * @throws Error if there are too many anchors and aliases
 */
export function repeatedLength(document: Document.Parsed): number {
  /** The length of each anchor's value, with the aliases in it written out. */
  const lengths = new Map<string, number>()
  let names = 0

  function repeatedIn(node: unknown): number {
    if (isPair(node)) return repeatedIn(node.key) + repeatedIn(node.value)
    if (!isNode(node)) return 0
    if ((isAlias(node) || node.anchor) && ++names > MAX_NAMES) throw new Error(TOO_MANY)
    if (isAlias(node)) return lengths.get(node.source) ?? 0
    if (node.anchor) lengths.set(node.anchor, Number.POSITIVE_INFINITY)
    let repeated = 0
    if (isCollection(node)) for (const item of node.items) repeated += repeatedIn(item)
    if (node.anchor) lengths.set(node.anchor, node.range![1] - node.range![0] + repeated)
    return repeated
  }

  return repeatedIn(document.contents)
}
