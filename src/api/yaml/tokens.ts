/** The library needs time and memory for each token, however short, and several times as much for each entry. */
import { CST, Lexer } from 'yaml'

/** The 1.5 MiB that etcd stores in one object are about 90,000 addresses of a pool, with three tokens each. */
export const MAX_ENTRIES = 100_000
const MAX_TOKENS = 300_000

const tooMany = (limit: number, what: string) =>
  `this object has more than ${limit.toLocaleString('en')} ${what}, which is the limit for one`
const TOO_MANY_ENTRIES = tooMany(MAX_ENTRIES, 'entries of lists and maps (each - ? : , [ and {)')
const TOO_MANY_TOKENS = tooMany(MAX_TOKENS, 'tokens (keys, values, punctuation and line breaks)')

const ENTRY_STARTS = new Set(['-', '?', ':', ',', '[', '{'])

/** `scalar` and `doc-mode` only mark where something begins. */
const UNCOUNTED = new Set<string | null>(['space', 'newline', 'scalar', 'doc-mode'])

/** The limit that the text is beyond, in words. Keeps nothing in memory. */
export function excessOfTokens(text: string): string | undefined {
  if (text.length <= MAX_ENTRIES) return undefined
  let [tokens, entries] = [0, 0]
  // Line breaks within a value cost as much as the others.
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1))
    if (++tokens > MAX_TOKENS) return TOO_MANY_TOKENS
  for (const lexeme of new Lexer().lex(text)) {
    if (!UNCOUNTED.has(CST.tokenType(lexeme)) && ++tokens > MAX_TOKENS) return TOO_MANY_TOKENS
    if (lexeme.length === 1 && ENTRY_STARTS.has(lexeme) && ++entries > MAX_ENTRIES) return TOO_MANY_ENTRIES
  }
  return undefined
}
