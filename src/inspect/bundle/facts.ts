/** Reads `bundle.json`, which may be cut off, edited, or of another release. */
import { checkFields, type Schema } from '../../api/index.ts'
import { TOO_DEEP } from '../../api/yaml/index.ts'
import { UnreadableFile } from '../../ports/index.ts'
import { readProbeAnswer, readServiceView } from '../../speaker-api/read.ts'
import { isTooDeep, MIB } from '../files/index.ts'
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

/**
 * Answers are read as if they came from the speakers, because bundles from before 0.1.0 have other field names.
 * @throws UnreadableFile
 */
export function readBundleFacts(text: string, file: string): BundleFacts {
  if (text.length > MAX_LENGTH) throw new UnreadableFile(`${file}: ${TOO_LONG}`)
  try {
    const { answers, probes, ...facts } = checked(JSON.parse(text))
    return {
      ...facts,
      ...(answers && { answers: readAnswers(answers) }),
      ...(probes && { probes: { ...probes, answers: probes.answers.map(readProbeAnswer) } }),
    }
  } catch (error) {
    throw new UnreadableFile(`${file}: this file is damaged or not complete: ${(error as Error).message}`)
  }
}

function checked(value: unknown): BundleFacts {
  if (isTooDeep(value)) throw new Error(TOO_DEEP)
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
