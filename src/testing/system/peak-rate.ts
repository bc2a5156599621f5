/** The most events within any second. */
export function peakRate(events: readonly { readonly atMs: number }[]): number {
  const countFrom = (start: number) => events.filter(({ atMs }) => start <= atMs && atMs < start + 1000).length
  return Math.max(0, ...events.map(({ atMs }) => countFrom(atMs)))
}
