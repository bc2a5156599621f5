/** Lists the chart's values. The meaning of each is the comment above it, or after it on its line. */
import { readFileSync } from 'node:fs'
import { isMap, type Node, parseDocument, type Scalar, stringify, type YAMLMap } from 'yaml'
import { code, table } from './markdown.ts'
import { ADDED } from './upstream.ts'

export const VALUES_FILE = 'deploy/helm/metallb/values.yaml'

const NOT_UPSTREAM = "Not in upstream's chart."

interface Value {
  readonly path: string
  readonly preset: unknown
  readonly comment: string
  /** Empty unless one of them has a comment, so that a probe or a security context stays one row. */
  readonly children: readonly Value[]
}

export function helmValuesPage(): string[] {
  const source = readFileSync(new URL(`../../${VALUES_FILE}`, import.meta.url), 'utf8')
  const values = valuesOf(parseDocument(source).contents, source)
  const groups = values.filter(isGroup)
  return [
    '# Helm values',
    `These are the values of [the chart](../../${VALUES_FILE}), which you set with \`--set\` or \`-f\`. ` +
      '[`npm run deploy`](../guide/install.md#install-with-one-command) overrides some defaults: ' +
      `it turns \`highAvailability\` on and \`frrk8s.enabled\` off, and names the images. ${ADDED}`,
    '## General',
    tableOf(values.filter(value => !isGroup(value))),
    ...groups.flatMap(group => [`## ${nameOf(group)}`, meaningOf(group), tableOf(group.children)]),
  ].filter(Boolean)
}

const isGroup = ({ children }: Value) => children.length > 0

function valuesOf(node: Node | null, source: string, prefix = ''): Value[] {
  if (!isMap(node) || node.flow) return []
  const values = (node as YAMLMap<Scalar, Node>).items.map(({ key, value }) => ({
    path: `${prefix}${key}`,
    preset: value?.toJSON(),
    comment: commentAt(key.range![0], source),
    children: valuesOf(value, source, `${prefix}${key}.`),
  }))
  return values.some(value => value.comment !== '' || isGroup(value)) ? values : []
}

/** Reads the text, because the parser gives a comment that follows an empty value to that value. */
function commentAt(keyOffset: number, source: string): string {
  const before = source.slice(0, keyOffset).split('\n').slice(0, -1)
  const above = before.slice(before.findLastIndex(line => !/^ *#/.test(line)) + 1)
  const ownLine = source.slice(keyOffset).split('\n', 1)
  return [...above, ...ownLine].flatMap(line => line.match(/(?<=# ).*/) ?? []).join(' ')
}

function tableOf(values: readonly Value[]): string {
  return table(['value', 'default', 'meaning'], values.flatMap(rowsOf))
}

function rowsOf(value: Value): string[][] {
  if (!isGroup(value)) return [[nameOf(value), defaultOf(value), meaningOf(value)]]
  const rows = value.children.flatMap(rowsOf)
  return value.comment === '' ? rows : [[nameOf(value), '', meaningOf(value)], ...rows]
}

function nameOf({ path, comment }: Value): string {
  return comment.includes(NOT_UPSTREAM) ? `${code(path)} †` : code(path)
}

function defaultOf({ preset }: Value): string {
  if (preset === null || preset === '') return ''
  return code(stringify(preset, { collectionStyle: 'flow', lineWidth: 0 }).trim())
}

function meaningOf({ comment }: Value): string {
  return comment
    .replace(NOT_UPSTREAM, '')
    .replace(/docs\/((guide|reference)\/[\w-]+\.md)/g, '[the $2](../$1)')
    .trim()
}
