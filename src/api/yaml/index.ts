/** Reads YAML as Kubernetes does, and explains invalid lines that come from copying, templates or git. */
import {
  Composer,
  type CST,
  type Document,
  type ErrorCode,
  isMap,
  isScalar,
  isSeq,
  Lexer,
  Parser,
  type TagId,
  type Tags,
  type YAMLError,
  YAMLParseError,
} from 'yaml'
import { excerpt } from '../../core/excerpt.ts'
import { findLookalike } from '../../core/lookalikes.ts'
import { placeholderAdvice } from '../../core/placeholders.ts'

/** The schemas of large CustomResourceDefinitions have about 50 levels. */
export const MAX_DEPTH = 200
export const TOO_DEEP = `lists and maps are nested more than ${MAX_DEPTH} levels deep, which is the limit`

/** Kubernetes reads 1.1, in which `yes` and `on` are booleans. */
export type YamlVersion = '1.1' | '1.2'

/** Errors of syntax are in the documents, in the order of the text. @throws YAMLError if it is too deep or too long */
export function parseYaml(text: string, version: YamlVersion = '1.1'): Document.Parsed[] {
  // The library compares each key of a map with all others, which takes minutes for a large one.
  const composer = new Composer({
    version,
    merge: true,
    customTags: goTags,
    logLevel: 'error',
    uniqueKeys: false,
  })
  const documents = [...composer.compose(tokensOf(text))]
  for (const { contents, errors } of documents) {
    findRepeatedKeys(contents, errors, true)
    errors.sort((a, b) => a.pos[0] - b.pos[0])
  }
  return documents
}

/** Each use of an anchor repeats its value, so a few lines can stand for gigabytes. */
const MAX_ALIASES = 1000

/** The value of a document without errors. @throws Error if its aliases expand too far */
export function valueIn(document: Document.Parsed): unknown {
  try {
    return document.toJS({ maxAliasCount: MAX_ALIASES })
  } catch (error) {
    // The library has no code for it.
    if (!(error as Error).message.startsWith('Excessive alias count')) throw error
    throw new Error(`aliases repeat a value more than ${MAX_ALIASES} times, which is the limit`, { cause: error })
  }
}

/** No object that an API server stores has as many. The items of a long `kind: List` are parsed apart. */
const MAX_ENTRIES = 100_000
const TOO_MANY = `a list or map has more than ${MAX_ENTRIES} entries, which is the limit`

/** Stops before the library runs out of memory or stack. */
function* tokensOf(text: string): Generator<CST.Token> {
  const parser = new Parser()
  for (const lexeme of new Lexer().lex(text)) {
    const { offset } = parser
    yield* parser.next(lexeme)
    // The stack also has the document and a scalar.
    if (parser.stack.length > MAX_DEPTH + 2) throw new YAMLParseError([offset, offset], 'RESOURCE_EXHAUSTION', TOO_DEEP)
    const open = parser.stack.at(-1)
    if (open !== undefined && 'items' in open && open.items.length > MAX_ENTRIES)
      throw new YAMLParseError([offset, offset], 'RESOURCE_EXHAUSTION', TOO_MANY)
  }
  yield* parser.end()
}

function findRepeatedKeys(node: unknown, errors: YAMLError[], isTop = false): void {
  if (isSeq(node)) for (const item of node.items) findRepeatedKeys(item, errors)
  if (!isMap(node)) return
  const seen = new Set<unknown>()
  for (const { key, value } of node.items) {
    if (isScalar(key) && seen.has(key.value)) {
      const [start, end] = key.range!
      errors.push(new YAMLParseError([start, end], 'DUPLICATE_KEY', repeatedKeyText(String(key.value), isTop)))
    }
    seen.add(isScalar(key) ? key.value : key)
    findRepeatedKeys(value, errors)
  }
}

function repeatedKeyText(name: string, isTop: boolean): string {
  const text = `the field ${excerpt(name)} is given twice`
  const startsObject = isTop && (name === 'apiVersion' || name === 'kind')
  return startsObject ? `${text}: if another object begins here, put a line with --- before it` : text
}

/**
 * Kubernetes uses Go's YAML 1.1, which has no base-60 numbers and no timestamps: `64512:10` is a community
 * and `2026-01-02` a label value.
 */
function goTags(tags: Tags): Tags {
  return tags.filter((tag: Tags[number] | TagId) => {
    if (typeof tag === 'string') return !['intTime', 'floatTime', 'timestamp'].includes(tag)
    return tag.tag !== 'tag:yaml.org,2002:timestamp' && !('format' in tag && tag.format === 'TIME')
  })
}

const CAUSES: readonly (readonly [RegExp, string])[] = [
  [/^\s*(```|~~~)/, 'this line is a Markdown fence: remove it'],
  [/^(<{7}|={7}|>{7})/, 'unresolved git conflict: keep one side'],
  [/\{\{.*\}\}/, 'this is a template: render it first, for instance with helm template'],
  [/\{%.*%\}/, 'this is a Jinja template: render it first'],
  [/^(\$ |cat |kubectl |EOF\s*$)/, 'this line is for the shell: remove it'],
  [/^\s*<(!doctype|html|\?xml)/i, 'this is a web page: download the raw file'],
  [/^\s*\/\//, 'YAML and JSON have no comments with //: remove this line'],
  [/^(\s+---|\s*--|\s*-{4,6})\s*$/, 'the line between two objects is exactly ---, without indentation'],
  [/^\s*\t/, 'the line begins with a tab: YAML needs spaces'],
]

/** In a longer line, such as JSON without line breaks, a match says little about one place. */
const LONGEST_LINE = 1000

/** Returns undefined if the line looks like YAML. Characters count from 1. */
export function causeIn(line: string): string | undefined {
  if (line.length > LONGEST_LINE) return undefined
  const [, words] = CAUSES.find(([pattern]) => pattern.test(line)) ?? []
  const content = line.replace(/(^|\s)#.*/, '')
  return words ?? findLookalike(content)?.advice ?? variableIn(content)
}

/** The advice quotes the variable, which in a password or key may be a part of it. */
function variableIn(content: string): string | undefined {
  return /(password|secret|token|key)[\w-]{0,30}["']?\s*:/i.test(content) ? undefined : placeholderAdvice(content)
}

const WORDS: Partial<Record<ErrorCode, string>> = {
  BAD_INDENT: 'the indentation does not match the lines around it',
  BLOCK_AS_IMPLICIT_KEY: 'there is a second ": " in this line: put the value in quotes',
  MULTILINE_IMPLICIT_KEY: 'there is no ": " after the name of a field',
}

/** The YAML library's message, or plainer words for it. */
export function yamlWords({ code, message }: YAMLError): string {
  return WORDS[code] ?? message
}
