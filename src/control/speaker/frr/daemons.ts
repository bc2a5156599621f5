/** Without one of these FRR cannot do its work here. */
const NEEDED = ['bfdd', 'bgpd', 'staticd', 'watchfrr', 'zebra']

/** Which daemons are missing in the answer to `show daemons`. */
export function missingDaemons(shown: string): string[] {
  const running = new Set(shown.split(/\s+/))
  return NEEDED.filter(daemon => !running.has(daemon))
}
