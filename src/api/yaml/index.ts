/** Reads YAML as Kubernetes does, and explains invalid lines that come from copying, templates or git. */
import {
  type Document,
  type ErrorCode,
  type LineCounter,
  parseAllDocuments,
  type TagId,
  type Tags,
  type YAMLError,
} from 'yaml'
import { findLookalike } from '../../core/lookalikes.ts'

/** Errors of syntax are in the documents. Throws only if the text exceeds a limit of the library. */
export function parseYaml(text: string, lineCounter?: LineCounter): Document.Parsed[] {
  return parseAllDocuments(text, { lineCounter, version: '1.1', merge: true, customTags: goTags, logLevel: 'error' })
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
  [/^\s*<(!doctype|html|\?xml)/i, 'this is a web page: download the raw file'],
  [/^\s*\/\//, 'YAML and JSON have no comments with //: remove this line'],
  [/^\s*\t/, 'the line begins with a tab: YAML needs spaces'],
]

/** Returns undefined if the line looks like YAML. Characters count from 1. */
export function causeIn(line: string): string | undefined {
  const [, words] = CAUSES.find(([pattern]) => pattern.test(line)) ?? []
  return words ?? findLookalike(line.replace(/(^|\s)#.*/, ''))?.advice
}

const WORDS: Partial<Record<ErrorCode, string>> = {
  BAD_INDENT: 'the indentation does not match the lines around it',
  BLOCK_AS_IMPLICIT_KEY: 'there is a second ": " in this line: put the value in quotes',
  DUPLICATE_KEY: 'this field is given twice',
  MULTILINE_IMPLICIT_KEY: 'there is no ": " after the name of a field',
}

/** The YAML library's message, without the place and the excerpt. */
export function yamlWords({ code, message }: YAMLError): string {
  return WORDS[code] ?? message.split(/ at line \d/)[0]!
}
