/** Computes a value once for each object, which must not change. The value is forgotten with the object. */
export function memoized<Key extends object, Value>(compute: (key: Key) => Value): (key: Key) => Value {
  const values = new WeakMap<Key, Value>()
  return key => {
    if (!values.has(key)) values.set(key, compute(key))
    return values.get(key)!
  }
}

/** The same for each pair of an object and a name. */
export function memoizedByName<Key extends object, Value>(
  compute: (name: string, key: Key) => Value,
): (name: string, key: Key) => Value {
  const valuesOf = memoized((_: Key) => new Map<string, Value>())
  return (name, key) => {
    const values = valuesOf(key)
    if (!values.has(name)) values.set(name, compute(name, key))
    return values.get(name)!
  }
}
