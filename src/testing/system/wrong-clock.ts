/** The environment of a Node.js process whose wall clock is ahead by this much. */
export function wrongClockEnv(aheadMs: number): Record<string, string> {
  const code = `const { now } = Date; Date.now = () => now() + ${aheadMs}`
  return { NODE_OPTIONS: `--import=data:text/javascript,${encodeURIComponent(code)}` }
}
