import { Document, isCollection, isPair, isScalar, visit } from 'yaml'

/** A short list or map of plain values fits in one line. */
const MAX_INLINE_LENGTH = 70

/** YAML as people write it, without the fields that are undefined. Kubernetes reads YAML 1.1, in which `on` is true. */
export function yamlLines(value: unknown): string[] {
  const document = new Document(value, { version: '1.1', aliasDuplicateObjects: false })
  visit(document, (_, node) => {
    if (!isCollection(node) || node === document.contents) return
    const isPlain = node.items.every(item => isScalar(isPair(item) ? item.value : item))
    const text = JSON.stringify(node)
    node.flow = isPlain && text.length <= MAX_INLINE_LENGTH && !text.includes('\\n')
  })
  return document.toString({ lineWidth: 0, directives: false }).trimEnd().split('\n')
}
