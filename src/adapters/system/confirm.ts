import { createInterface } from 'node:readline/promises'

/** Rejects unless the user agrees. */
export async function confirm(question: string, output: NodeJS.WritableStream, signal?: AbortSignal): Promise<void> {
  if (!process.stdin.isTTY) throw new Error('there is no terminal to ask on: add --yes')
  const lines = createInterface(process.stdin, output)
  const answer = await lines.question(`${question} [y/N] `, { signal }).finally(() => lines.close())
  if (!/^y(es)?$/i.test(answer.trim())) throw new Error('cancelled')
}
