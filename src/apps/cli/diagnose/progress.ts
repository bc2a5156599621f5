interface Terminal {
  readonly isTTY?: boolean
  readonly columns?: number
  write(text: string): unknown
}

const CLEAR_LINE = '\r\x1b[K'

/** Shows the current step in one line of a terminal, and erases it when the work ends. Pipes get nothing. */
export async function withProgress<Result>(
  work: (onStep: (step: string) => void) => Promise<Result>,
  terminal: Terminal = process.stderr,
): Promise<Result> {
  // A line that wraps could not be erased.
  const show = (text: string) =>
    terminal.isTTY && terminal.write(CLEAR_LINE + text.slice(0, (terminal.columns || 80) - 1))
  show('Reading the cluster …')
  return await work(step => show(`${step} …`)).finally(() => show(''))
}
