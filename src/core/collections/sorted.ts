/** A binary search for the number of items that match. All of them must come before those that do not. */
export function countLeading<T>(sorted: readonly T[], matches: (item: T) => boolean): number {
  let low = 0
  for (let high = sorted.length; low < high;) {
    const middle = (low + high) >> 1
    if (matches(sorted[middle]!)) low = middle + 1
    else high = middle
  }
  return low
}
