/** A collection keeps its identity while its content does, so that readers can keep what they derived from it. */

export function keepSet<T>(before: ReadonlySet<T>, after: ReadonlySet<T>): ReadonlySet<T> {
  return before.size === after.size && onlyIn(after, before).length === 0 ? before : after
}

export function keepMap<K, V>(before: ReadonlyMap<K, V>, after: ReadonlyMap<K, V>): ReadonlyMap<K, V> {
  return before.size === after.size && changedKeys(before, after).length === 0 ? before : after
}

export function onlyIn<T>(set: ReadonlySet<T>, other: ReadonlySet<T>): T[] {
  return set === other ? [] : [...set].filter(element => !other.has(element))
}

/** Keys that were added or removed, or whose value is another object. */
export function changedKeys<K, V>(before: ReadonlyMap<K, V>, after: ReadonlyMap<K, V>): K[] {
  if (before === after) return []
  const changed = [...before.keys()].filter(key => before.get(key) !== after.get(key))
  return [...changed, ...[...after.keys()].filter(key => !before.has(key))]
}
