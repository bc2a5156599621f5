/** Interfaces on which nothing is announced, from `/etc/metallb/excludel2.yaml`. */

/** An interface is excluded if any of these matches a part of its name. */
export type Exclusions = readonly RegExp[]

/** No file means no exclusions. */
export const NO_EXCLUSIONS: Exclusions = []

const FIELD = 'announcedInterfacesToExclude'
const MAX_PATTERN_LENGTH = 1000
/** Limits the time of a search, together with the 15 characters that a name can have. */
const MAX_CHOICES = 10

/** Takes the parsed file. @throws Error that names the entry and the problem */
export function exclusionsOf(document: unknown): Exclusions {
  if (document === null || document === undefined) return NO_EXCLUSIONS
  if (typeof document !== 'object' || Array.isArray(document)) throw new Error(`expected a mapping with ${FIELD}`)
  const entries: unknown = (document as Record<string, unknown>)[FIELD] ?? []
  if (!Array.isArray(entries)) throw new Error(`${FIELD}: must be a list of regular expressions`)
  return entries.map((entry: unknown, index) => {
    const where = `${FIELD}[${index}]`
    if (typeof entry !== 'string') throw new Error(`${where}: must be a string`)
    try {
      return compile(entry)
    } catch (error) {
      throw new Error(`${where} "${entry}": ${(error as Error).message}`, { cause: error })
    }
  })
}

/** RE2 syntax that JavaScript writes differently. */
const TRANSLATIONS: Readonly<Record<string, string>> = {
  '\\A': '(?<![\\s\\S])',
  '\\z': '(?![\\s\\S])',
  '(?P<': '(?<',
  '[:alnum:]': '0-9A-Za-z',
  '[:alpha:]': 'A-Za-z',
  '[:digit:]': '0-9',
  '[:lower:]': 'a-z',
  '[:upper:]': 'A-Z',
  '[:word:]': '0-9A-Za-z_',
  '[:xdigit:]': '0-9A-Fa-f',
  '[:punct:]': '!-\\/:-@\\[-`{-~',
  '[:space:]': '\\t\\n\\v\\f\\r ',
}
const TRANSLATED = /\\Q([\s\S]*?)(?:\\E|$)|\\[\s\S]|\(\?P<|\[:[a-z]+:\]/g

function compile(entry: string): RegExp {
  if (entry.length > MAX_PATTERN_LENGTH) throw new Error(`longer than ${MAX_PATTERN_LENGTH} characters`)
  const flags = /^\(\?([is]+)\)/.exec(entry)
  const pattern = flags === null ? entry : entry.slice(flags[0].length)
  refuseUnsupported(pattern)
  const translated = pattern.replace(TRANSLATED, (text: string, literal: string | undefined) =>
    literal === undefined ? (TRANSLATIONS[text] ?? text) : literal.replace(/[\\^$.*+?()[\]{}|/-]/g, '\\$&'),
  )
  refuseCatastrophic(translated)
  return new RegExp(translated, flags === null ? '' : [...new Set(flags[1])].join(''))
}

/** Syntax that RE2 does not have, or that is not translated here. */
function refuseUnsupported(pattern: string): void {
  const found = /\(\?(?:<?[=!]|[a-zA-Z-]*[mU][a-zA-Z-]*[:)]|[a-zA-Z-]*\))|\\[1-9kpPCuc]/.exec(pattern)
  if (found !== null) throw new Error(`"${found[0]}" is not supported`)
}

const TOKEN = /\\[\s\S]|\[\^?\]?(?:\\[\s\S]|[^\]])*\]|\(|\)|\||[*+?]\??|\{[0-9]+(?:,[0-9]*)?\}\??|[\s\S]/g

/**
 * JavaScript's engine tries all ways to match, which can take exponential time with nested choices. So a repeated group
 * that contains a choice is refused, and so is a long row of choices.
 */
function refuseCatastrophic(pattern: string): void {
  const open: { choices: number }[] = [{ choices: 0 }]
  let closed: { choices: number } | undefined
  for (const [token] of pattern.matchAll(TOKEN)) {
    const repeats = /^[*+]|^\{/.test(token)
    if (repeats && closed !== undefined && closed.choices > 0)
      throw new Error('a repeated group that contains a repetition or an alternative could search forever')
    closed = undefined
    if (token === '(') open.push({ choices: 0 })
    else if (token === ')' && open.length > 1) {
      closed = open.pop()!
      open.at(-1)!.choices += closed.choices
    } else if (repeats || token === '|' || /^\?\??$/.test(token)) open.at(-1)!.choices++
  }
  if (open[0]!.choices > MAX_CHOICES) throw new Error(`more than ${MAX_CHOICES} repetitions and alternatives`)
}
