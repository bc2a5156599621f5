/** Reads `bundle.json`, which may be cut off, edited, or of another release. */
import { checkFields, type Schema } from '../../api/index.ts'
import { MAX_DEPTH, TOO_DEEP } from '../../api/yaml/index.ts'
import { UnreadableFile } from '../../ports/index.ts'
import { readProbeAnswer, readServiceView } from '../../speaker-api/read.ts'
import { MIB, Nesting } from '../files/index.ts'
import type { Answers } from '../source/index.ts'
import type { BundleFacts } from './objects.ts'

const TEXT: Schema = { type: 'string' }
const TEXTS: Schema = { type: 'array', items: TEXT }
const OF_NODES: Schema = { type: 'array', items: { type: 'object', properties: { node: TEXT }, required: ['node'] } }

const FACTS: Schema = {
  type: 'object',
  required: ['namespace'],
  properties: {
    namespace: TEXT,
    service: TEXT,
    unread: TEXTS,
    missing: TEXTS,
    otherInstallations: TEXTS,
    leftoverWebhooks: TEXTS,
    backends: {
      type: 'array',
      items: { type: 'object', properties: { metadata: { type: 'object' } }, required: ['metadata'] },
    },
    answers: { type: 'object', properties: { views: OF_NODES, silent: OF_NODES }, required: ['views', 'silent'] },
    probes: { type: 'object', properties: { answers: OF_NODES, silent: OF_NODES }, required: ['answers', 'silent'] },
  },
}

/**
 * The file grows with the square of the number of nodes, not with the Services. `speakers/` repeats that part, so it is
 * at most half of a bundle, which by default has up to 100 MiB.
 */
const MAX_LENGTH = 64 * MIB
const TOO_LONG = `this file is larger than ${MAX_LENGTH / MIB} MiB, which is the limit for it`

/** Each takes about 60 bytes of memory, also if it is empty. The speakers' reports have one in 45 bytes of text. */
const MAX_LISTS_AND_MAPS = 2_000_000
const TOO_MANY = `this file has more than ${MAX_LISTS_AND_MAPS.toLocaleString('en')} lists and maps, which is the limit`

/**
 * Refuses JSON that is cut off, too long or too deep, and keeps nothing of it. `JSON.parse` would first build all
 * values, which takes many times the size of the text. @throws UnreadableFile
 */
export async function scanBundleFacts(parts: Iterable<string> | AsyncIterable<string>, file: string): Promise<void> {
  const nesting = new Nesting()
  let length = 0
  for await (const part of parts) {
    length += part.length
    if (length > MAX_LENGTH) throw new UnreadableFile(`${file}: ${TOO_LONG}`)
    const isOver = nesting.readItem(part, 0) >= 0
    if (nesting.closed > MAX_LISTS_AND_MAPS) throw new UnreadableFile(`${file}: ${TOO_MANY}`)
    if (nesting.depth > MAX_DEPTH) throw damaged(file, TOO_DEEP)
    if (isOver) throw damaged(file, 'there is text after the end of the JSON')
  }
  if (nesting.depth > 0) throw damaged(file, 'the JSON has no end')
}

/**
 * Answers are read as if they came from the speakers, because builds before 0.1.0 have other names for some fields.
 * @throws UnreadableFile
 */
export function readBundleFacts(text: string, file: string): BundleFacts {
  try {
    const { answers, probes, ...facts } = checked(JSON.parse(text))
    return {
      ...facts,
      ...(answers && { answers: readAnswers(answers) }),
      ...(probes && { probes: { ...probes, answers: probes.answers.map(readProbeAnswer) } }),
    }
  } catch (error) {
    throw damaged(file, (error as Error).message)
  }
}

function damaged(file: string, why: string): UnreadableFile {
  return new UnreadableFile(`${file}: this file is damaged or not complete: ${why}`)
}

function checked(value: unknown): BundleFacts {
  const error = checkFields(FACTS, value).find(({ severity }) => severity === 'error')
  if (error !== undefined) throw new Error(`${error.path || 'its content'}: ${error.message}`)
  return Object.fromEntries(Object.entries(value as object).filter(([, field]) => field !== null)) as BundleFacts
}

/** As in a running cluster, an answer of another form counts as none. */
function readAnswers(answers: Answers): Answers {
  const silent = [...answers.silent]
  const views = answers.views.flatMap(view => {
    try {
      return readServiceView(view)
    } catch (error) {
      silent.push({ node: view.node, error: `its answer cannot be read: ${(error as Error).message}` })
      return []
    }
  })
  return { ...answers, views, silent }
}
