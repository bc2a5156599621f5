/** The form of metallbctl's commands. Parsing, `--help` and shell completion use the same description of the flags. */
import { type ParseArgsOptionDescriptor, parseArgs } from 'node:util'
import { table } from '../../adapters/system/terminal.ts'
import { nearest } from '../../core/text/nearest.ts'
import type { CommandName } from './summaries.ts'

/** Exit codes of metallbctl. */
export const EXIT = { ok: 0, failed: 1, unknown: 2, usage: 3, unreachable: 4 } as const

export interface Flag extends ParseArgsOptionDescriptor {
  readonly help: string
  /** Placeholder for the value in the help. The shell completes FILE and DIR as paths. */
  readonly value?: string
  readonly choices?: readonly string[]
  /** It says how to reach the cluster or its speakers. The help lists such flags apart. */
  readonly isForConnection?: true
}

export type Flags = Readonly<Record<string, Flag>>

/** Parsed flags and arguments. */
export type Given<F extends Flags> = ReturnType<typeof parseArgs<{ options: F; allowPositionals: true }>>

/** What can be typed after `metallbctl`. */
export interface Description<F extends Flags = Flags> {
  readonly name: CommandName
  /** The usage lines, without `metallbctl` and the name. */
  readonly forms: readonly string[]
  /** One or two common uses, also without `metallbctl` and the name. */
  readonly examples: readonly string[]
  /** Arguments that the shell completes. */
  readonly words?: readonly string[]
  /** Only one of these words may be given. */
  readonly takesOneWord?: true
  readonly flags: F
}

export interface Command<F extends Flags = Flags> extends Description<F> {
  /** Returns the exit code. `failure.ts` reports what it throws. */
  run(given: Given<F>): Promise<number>
}

/** The command line is wrong. The message says why. */
export class UsageError extends Error {}

/** Flags that every command has. */
export const COMMON_FLAGS = {
  help: { type: 'boolean', short: 'h', help: 'print this text' },
  version: { type: 'boolean', help: 'print the version' },
} as const satisfies Flags

/** @throws UsageError */
export function parseCommand<F extends Flags>(
  { flags }: Pick<Description<F>, 'flags'>,
  args: readonly string[],
): Given<F> {
  try {
    const words = args.flatMap(word => splitShort(flags, word))
    checkNames(flags, words)
    const given = parseArgs({ args: words, options: flags, allowPositionals: true })
    for (const [name, value] of Object.entries(given.values)) checkChoice(name, flags[name]!, value)
    return given
  } catch (error) {
    throw new UsageError((error as Error).message, { cause: error })
  }
}

/** kubectl takes `-o=json`, in which Node would read the value `=json`. */
function splitShort(flags: Flags, word: string): string[] {
  const hasValue = Object.values(flags).some(({ short, type }) => type === 'string' && word.startsWith(`-${short}=`))
  return hasValue ? [word.slice(0, 2), word.slice(3)] : [word]
}

/** Node refuses unknown flags too, but does not suggest the nearest one. */
function checkNames(flags: Flags, args: readonly string[]): void {
  for (const token of parseArgs({ args: [...args], options: flags, strict: false, tokens: true }).tokens) {
    if (token.kind !== 'option' || Object.hasOwn(flags, token.name)) continue
    const hint = nearest(token.name, Object.keys(flags), '--')
    throw new Error(`Unknown option '${token.rawName}'${hint === undefined ? '' : `: ${hint}`}`)
  }
}

function checkChoice(name: string, { choices, short }: Flag, value: unknown): void {
  if (choices === undefined || value === undefined || choices.includes(String(value))) return
  throw new Error(`${short ? `-${short}` : `--${name}`} ${value}: ${listOf(choices)}`)
}

function listOf(choices: readonly string[]): string {
  return `${choices.slice(0, -1).join(', ')} or ${choices.at(-1)}`
}

/** Which of the common flags is given. Arguments after `--` do not count. */
export function commonFlagIn(args: readonly string[]): keyof typeof COMMON_FLAGS | undefined {
  const own = args.includes('--') ? args.slice(0, args.indexOf('--')) : args
  if (own.includes('--help') || own.includes('-h')) return 'help'
  return own.includes('--version') ? 'version' : undefined
}

export function usageOf({ name, forms }: Pick<Description, 'name' | 'forms'>): string {
  return forms.map((form, index) => `${index === 0 ? 'usage:' : '      '} metallbctl ${name} ${form}\n`).join('')
}

export function helpOf(command: Description, summary: string): string {
  const flags = Object.entries<Flag>({ ...command.flags, ...COMMON_FLAGS })
  const own = flags.filter(([, flag]) => !flag.isForConnection)
  const connection = flags.filter(([, flag]) => flag.isForConnection)
  const examples = command.examples.map(example => `  metallbctl ${command.name} ${example}\n`)
  const sections = [
    `${summary}\n`,
    usageOf(command),
    `Examples:\n${examples.join('')}`,
    `Flags:\n${flagTable(own)}\n`,
    ...(connection.length > 0 ? [`Connection flags:\n${flagTable(connection)}\n`] : []),
  ]
  return sections.join('\n')
}

function flagTable(flags: readonly [name: string, flag: Flag][]): string {
  const rows = flags.map(([name, flag]) => [flagText(name, flag), flagHelp(flag)])
  return table(rows, '  ')
}

function flagText(name: string, { type, short, value = 'TEXT', choices }: Flag): string {
  const long = `${short === undefined ? '    ' : `-${short}, `}--${name}`
  return type === 'boolean' ? long : `${long} ${choices?.join('|') ?? value}`
}

function flagHelp({ help, multiple, default: fallback }: Flag): string {
  const shown = typeof fallback === 'string' && fallback !== '' ? ` (default ${fallback})` : ''
  return `${help}${multiple ? '; may be repeated' : ''}${shown}`
}
