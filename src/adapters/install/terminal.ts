import { createInterface } from 'node:readline/promises'
import type { Terminal } from '../../ports/index.ts'
import { print } from '../system/terminal.ts'
import { interruption } from './programs.ts'

export async function step<T>(what: string, work: () => Promise<T>): Promise<T> {
  const start = performance.now()
  print(`${what} … `)
  const result = await work().catch(error => {
    print('failed\n')
    throw error
  })
  print(`${Math.round((performance.now() - start) / 1000)} s\n`)
  return result
}

async function confirm(question: string): Promise<void> {
  if (!process.stdin.isTTY) throw new Error('there is no terminal to ask on: add --yes')
  const lines = createInterface(process.stdin, process.stdout)
  const answer = await lines
    .question(`${question} [y/N] `, { signal: interruption.signal })
    .finally(() => lines.close())
  if (!/^y(es)?$/i.test(answer.trim())) throw new Error('cancelled')
}

export const terminal: Terminal = { print: line => print(`${line}\n`), step, confirm }
