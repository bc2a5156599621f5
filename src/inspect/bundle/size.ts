/** Keeps a bug report small enough to be attached: the oldest lines of the longest logs go first. */

export interface Fitted {
  readonly files: ReadonlyMap<string, string>
  /** Logs that lost their oldest lines. */
  readonly shortened: readonly string[]
}

/** Undefined if the other files alone are longer than `most` characters. */
export function fitInto(files: ReadonlyMap<string, string>, most: number): Fitted | undefined {
  const logs = [...files].filter(([name]) => name.startsWith('logs/'))
  const sizeOf = (some: readonly (readonly [string, string])[]) => some.reduce((sum, [, text]) => sum + text.length, 0)
  const forLogs = most - sizeOf([...files].filter(([name]) => !name.startsWith('logs/')))
  if (forLogs < 0) return undefined
  if (sizeOf(logs) <= forLogs) return { files, shortened: [] }
  const share = largestShare(
    logs.map(([, text]) => text.length),
    forLogs,
  )
  const shortened = logs.filter(([, text]) => text.length > share).map(([name]) => name)
  const fitted = new Map(files)
  for (const name of shortened) fitted.set(name, newest(files.get(name)!, share))
  return { files: fitted, shortened }
}

/** What each may have so that all fit: short ones leave their rest to the long ones. */
function largestShare(lengths: readonly number[], most: number): number {
  let [left, others] = [most, lengths.length]
  for (const length of [...lengths].sort((a, b) => a - b)) {
    if (length * others > left) break
    left -= length
    others--
  }
  return Math.floor(left / Math.max(1, others))
}

function newest(text: string, length: number): string {
  const end = length === 0 ? '' : text.slice(-length)
  return end.slice(end.indexOf('\n') + 1)
}
