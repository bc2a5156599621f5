/** Reads YAML as Kubernetes does, and explains invalid lines that come from copying, templates or git. */
import {
  Composer,
  type CST,
  type Document,
  type ErrorCode,
  isCollection,
  isPair,
  isScalar,
  Lexer,
  Parser,
  type TagId,
  type Tags,
  type YAMLError,
  YAMLParseError,
} from 'yaml'
import { excerpt } from '../../core/text/excerpt.ts'
import { findLookalike } from '../../core/text/lookalikes.ts'
import { placeholderAdvice } from '../../core/text/placeholders.ts'
import { repeatedLength } from './aliases.ts'
import { excessOfTokens } from './tokens.ts'

export { excessOfTokens, MAX_ENTRIES } from './tokens.ts'

/** The schemas of large CustomResourceDefinitions have about 50 levels. */
export const MAX_DEPTH = 200
export const TOO_DEEP = `lists and maps are nested more than ${MAX_DEPTH} levels deep, which is the limit`

/** Kubernetes reads 1.1, in which `yes` and `on` are booleans. */
export type YamlVersion = '1.1' | '1.2'

/**
 * Errors of syntax are in the documents, in the order of the text.
 * @throws YAMLError if it is too deep or too long, or is full of errors
 */
export function parseYaml(text: string, version: YamlVersion = '1.1'): Document.Parsed[] {
  const excess = excessOfTokens(text)
  if (excess !== undefined) throw beyondLimit(0, excess)
  // The library compares each key of a map with all others, which takes minutes for a large one.
  const composer = new Composer({
    version,
    merge: true,
    customTags: goTags,
    logLevel: 'error',
    uniqueKeys: false,
  })
  limitErrors(composer)
  const documents = [...composer.compose(tokensOf(text))]
  for (const { contents, errors } of documents) {
    const repeated = firstRepeatedKey(contents, true)
    if (repeated !== undefined) errors.push(repeated)
    errors.sort((a, b) => a.pos[0] - b.pos[0])
  }
  return documents
}

const MAX_ERRORS = 1000

/** The library goes on after each wrong character, which takes seconds and gigabytes, and has no option to stop. */
function limitErrors(composer: Composer): void {
  const reporter = composer as unknown as { onError(...error: [unknown, string, string, isWarning?: boolean]): void }
  const { onError } = reporter
  let errors = 0
  reporter.onError = (place, code, message, isWarning) => {
    if (isWarning) return
    onError(place, code, message)
    if (++errors > MAX_ERRORS) throw composer.streamInfo().errors[0]
  }
}

const MAX_REPEATED_MIB = 4
const REPEATS_TOO_MUCH = `aliases repeat more than ${MAX_REPEATED_MIB} MiB of text, which is the limit`

/** The value of a document without errors. @throws Error if its aliases are beyond the limits */
export function valueIn(document: Document.Parsed): unknown {
  const repeated = repeatedLength(document)
  if (repeated === Number.POSITIVE_INFINITY) throw new Error(TOO_DEEP)
  if (repeated > MAX_REPEATED_MIB * 2 ** 20) throw new Error(REPEATS_TOO_MUCH)
  // The library's own limit counts uses, and so misses aliases of long values and of empty lists.
  return document.toJS({ maxAliasCount: -1 })
}

/** Stops before the library runs out of stack, and at the first character that cannot stand where it is. */
function* tokensOf(text: string): Generator<CST.Token> {
  const parser = new Parser()
  let isWrong = false
  for (const lexeme of new Lexer().lex(text)) {
    const { offset } = parser
    for (const token of parser.next(lexeme)) {
      isWrong ||= token.type === 'error'
      yield token
    }
    // The stack also has the document and a scalar.
    if (parser.stack.length > MAX_DEPTH + 2) throw beyondLimit(offset, TOO_DEEP)
    if (isWrong) break
  }
  yield* parser.end()
}

/** The error for a text that is beyond a limit at this offset. */
export function beyondLimit(offset: number, message: string): YAMLParseError {
  return new YAMLParseError([offset, offset], 'RESOURCE_EXHAUSTION', message)
}

function firstRepeatedKey(node: unknown, isTop = false): YAMLError | undefined {
  if (!isCollection(node)) return undefined
  const seen = new Set<unknown>()
  for (const item of node.items) {
    const { key, value } = isPair(item) ? item : { key: undefined, value: item }
    if (isScalar(key) && seen.has(key.value)) {
      const [start, end] = key.range!
      return new YAMLParseError([start, end], 'DUPLICATE_KEY', repeatedKeyText(String(key.value), isTop))
    }
    if (isScalar(key)) seen.add(key.value)
    const inner = firstRepeatedKey(value)
    if (inner !== undefined) return inner
  }
  return undefined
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
const MAX_LINE_LENGTH = 1000

/** Returns undefined if the line looks like YAML. Characters count from 1. */
export function causeIn(line: string): string | undefined {
  if (line.length > MAX_LINE_LENGTH) return undefined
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
