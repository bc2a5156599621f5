/** `metallb configmaptocrs`, which runs once in a container. */
import { join, relative, resolve, sep } from 'node:path'
import { writeAtomically } from '../../adapters/system/text-file.ts'
import { UnreadableFile } from '../../ports/index.ts'
import { parseFlags, usage } from '../flags.ts'
import { BUILD } from '../version.ts'
import { convertSource } from './convert.ts'
import { BadSource } from './old-config.ts'
import { readSource } from './read-source.ts'

const FLAGS = {
  source: { type: 'string', default: './config.yaml', help: 'the file to convert, in the input directory' },
  'only-data': { type: 'bool', default: false, help: 'the input is just the inner document' },
  stdout: { type: 'bool', default: false, help: 'print instead of writing resources.yaml' },
} as const

/** Exit code 1: nothing was generated; 2: usage. */
export async function main(args: readonly string[], input = '/var/input'): Promise<number> {
  const read = parseFlags(FLAGS, args, {})
  if (read.kind !== 'run') {
    process.stderr.write(`${read.kind === 'error' ? `${read.message}\n` : ''}${usage('configmaptocrs', FLAGS)}`)
    return read.kind === 'error' ? 2 : 0
  }
  const { source, stdout, 'only-data': onlyData } = read.flags
  logLine(`MetalLB generator starting. commit: ${BUILD.commit} branch: ${BUILD.branch} goversion: ${process.version}`)
  try {
    const text = convertSource(readSource(inside(input, source)), { onlyData }, logLine)
    if (stdout) process.stdout.write(text)
    else writeAtomically(join(input, 'resources.yaml'), text)
    return 0
  } catch (error) {
    if (!(error instanceof BadSource || error instanceof UnreadableFile)) throw error
    logLine(`failed to generate resources: ${error.message}`)
    return 1
  }
}

/** Compares path components: /var/input2 is not inside /var/input. */
function inside(directory: string, source: string): string {
  const path = resolve(directory, source)
  const [first] = relative(directory, path).split(sep)
  if (first === '..') throw new BadSource(`unsafe path ${source}`)
  return path
}

function logLine(line: string): void {
  const now = new Date()
  const two = (number: number) => String(number).padStart(2, '0')
  const day = [now.getFullYear(), two(now.getMonth() + 1), two(now.getDate())].join('/')
  const time = [now.getHours(), now.getMinutes(), now.getSeconds()].map(two).join(':')
  process.stderr.write(`${day} ${time} ${line}\n`)
}
