/** Whether the sets have an element in common. */
export function intersects<T>(a: ReadonlySet<T>, b: ReadonlySet<T>): boolean {
  const [fewer, more] = a.size <= b.size ? [a, b] : [b, a]
  for (const element of fewer) if (more.has(element)) return true
  return false
}

/** In the order in which the keys first occur. */
export function groupBy<T, Key>(values: Iterable<T>, keyOf: (value: T) => Key): Map<Key, [T, ...T[]]> {
  const groups = new Map<Key, [T, ...T[]]>()
  for (const value of values) {
    const key = keyOf(value)
    if (groups.has(key)) groups.get(key)!.push(value)
    else groups.set(key, [value])
  }
  return groups
}
