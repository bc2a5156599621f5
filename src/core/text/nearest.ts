import { distance } from 'fastest-levenshtein'

/** Suggests `did you mean …?` if one of the names differs by at most two typing errors. `prefix` goes before it. */
export function nearest(name: string, names: readonly string[], prefix = ''): string | undefined {
  const known = nearestName(name, names)
  return known === undefined ? undefined : `did you mean ${prefix}${known}?`
}

export function nearestName(name: string, names: readonly string[]): string | undefined {
  const lower = name.slice(0, 64).toLowerCase()
  const ranked = names.map(known => ({ known, edits: distance(lower, known.toLowerCase()) }))
  const [best] = ranked.sort((a, b) => a.edits - b.edits)
  return best !== undefined && best.edits <= 2 && best.edits < Math.min(lower.length, best.known.length)
    ? best.known
    : undefined
}
