import type { Terminal } from '../../ports/index.ts'
import { confirm } from '../system/confirm.ts'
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

export const terminal: Terminal = {
  print: line => print(`${line}\n`),
  step,
  confirm: question => confirm(question, process.stdout, interruption.signal),
}
