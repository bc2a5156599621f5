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

/** Levenshtein distance. */
function distance(a: string, b: string): number {
  let row = Array.from({ length: b.length + 1 }, (_, index) => index)
  for (let i = 1; i <= a.length; i++) {
    const next = [i]
    for (let j = 1; j <= b.length; j++) {
      const swap = row[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1)
      next.push(Math.min(swap, row[j]! + 1, next[j - 1]! + 1))
    }
    row = next
  }
  return row[b.length]!
}
