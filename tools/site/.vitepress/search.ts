/** How MiniSearch compares a question with the manual. A section needs only one of its words, and gains by each. */
import { stemmer } from 'stemmer'
import { eng } from 'stopword'

/** The library's list lacks some words of questions, and nearly every section has the product's name. */
const MORE_STOP_WORDS = 'does enable getting goes happens metallb t usage use using vs when why will work'
const STOP_WORDS = new Set([...eng, ...MORE_STOP_WORDS.split(' ')])

/** Words of the manual, and what users call the same thing. */
const SYNONYMS = {
  address: ['ip', 'vip'],
  'argo cd': ['argocd'],
  'back up': ['backup'],
  console: ['ui', 'gui'],
  fail: ['crash', 'die', 'dies', 'down', 'failure'],
  'first steps': ['quickstart', 'tutorial'],
  flux: ['fluxcd'],
  'high availability': ['ha'],
  'layer 2': ['l2', 'layer2'],
  move: ['pin'],
  remove: ['uninstall'],
  'roll back': ['rollback', 'downgrade'],
  switch: ['migrate'],
}

const STEMS_OF_MANUAL = new Map(
  Object.entries(SYNONYMS).flatMap(([words, others]) =>
    others.map(other => [stemmer(other), words.split(' ').map(stemmer)]),
  ),
)

/** A name such as `Wi-Fi` or `--no-fail-back` is found as a whole, and by each of its parts. */
function tokenize(text: string): string[] {
  return (text.match(/[\p{L}\d_]+(?:-[\p{L}\d_]+)*/gu) ?? []).flatMap(name => {
    const parts = name.split('-')
    return parts.length > 1 ? [...parts, parts.join('')] : parts
  })
}

function processTerm(word: string): string[] {
  if (STOP_WORDS.has(word.toLowerCase())) return []
  const stem = stemmer(word)
  return STEMS_OF_MANUAL.get(stem) ?? [stem]
}

/** A question is answered by a guide. The reference and the changelog name the same words in passing. */
function boostDocument(page: string): number {
  if (/\/docs\/(guide|concepts)\//.test(page)) return 1
  return page.includes('/CHANGELOG') ? 0.2 : 0.6
}

export const MINI_SEARCH = {
  options: { tokenize, processTerm },
  searchOptions: {
    boost: { title: 2.5, titles: 2.5, text: 1 },
    // With the defaults, a long section that has each word once ranks above the section about them.
    bm25: { k: 2, b: 0.7, d: 0 },
    boostDocument,
    // The last word may not be complete yet.
    prefix: (_: string, index: number, words: string[]) => index === words.length - 1,
    // A short word is one typing error away from many others.
    fuzzy: (word: string) => (word.length > 5 ? 0.2 : false),
  },
}
