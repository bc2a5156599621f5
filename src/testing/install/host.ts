import type { Clock, Terminal } from '../../ports/index.ts'

/** A terminal that records its lines and agrees to everything, and a clock on which no timer has to be waited for. */
export function fakeHost(): { terminal: Terminal; clock: Clock; printed: string[] } {
  const printed: string[] = []
  let nowMs = 0
  const clock: Clock = {
    now: () => nowMs,
    monotonic: () => nowMs,
    after(ms, callback) {
      const timer = setTimeout(() => {
        nowMs += ms
        callback()
      })
      return { cancel: () => clearTimeout(timer) }
    },
  }
  const terminal: Terminal = {
    print: line => void printed.push(line),
    step: (_, work) => work(),
    confirm: async () => {},
  }
  return { terminal, clock, printed }
}
