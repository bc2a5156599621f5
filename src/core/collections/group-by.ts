/** `Map.groupBy`, with a type that says that no group is empty. */
export function groupBy<T, Key>(values: Iterable<T>, keyOf: (value: T) => Key): Map<Key, [T, ...T[]]> {
  return Map.groupBy(values, keyOf) as Map<Key, [T, ...T[]]>
}
