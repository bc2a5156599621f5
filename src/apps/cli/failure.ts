/** Reports why a command failed: as text, and with `-o json` also as JSON. */

import { CredentialsError } from '../../adapters/kube/index.ts'
import { print, printError } from '../../adapters/system/terminal.ts'
import { Failed, NotTested } from '../../inspect/failed.ts'
import { KubeError, UnreadableFile } from '../../ports/index.ts'
import { type Description, EXIT, parseCommand, UsageError, usageOf } from './command.ts'

/** Returns the exit code. Errors of other kinds are bugs, and are thrown again. */
export function reportFailure(command: Description, error: unknown, args: readonly string[]): number {
  const [reason, exitCode] = kindOf(error)
  const message = messageOf(error as Error)
  const advice = reason === 'usage' ? `${usageOf(command)}Run metallbctl ${command.name} --help for its flags.\n` : ''
  printError(`metallbctl ${command.name}: ${message}\n${advice}`)
  const details = error instanceof Failed ? error.details : {}
  if (wantsJson(command, args)) print(`${JSON.stringify({ error: { reason, message }, ...details }, null, 2)}\n`)
  return exitCode
}

function kindOf(error: unknown): [reason: string, exitCode: number] {
  if (error instanceof UsageError) return ['usage', EXIT.usage]
  if (error instanceof UnreadableFile) return ['unreadable', EXIT.unknown]
  if (error instanceof NotTested) return ['notTested', EXIT.unknown]
  if (error instanceof KubeError || error instanceof CredentialsError) return ['unreachable', EXIT.unreachable]
  if (error instanceof Failed) return ['failed', EXIT.failed]
  throw error
}

/** By the system's code for the error. */
const NETWORK: Readonly<Record<string, (place: string) => string>> = {
  ECONNREFUSED: place => `nothing listens on ${place}`,
  ENOTFOUND: place => `host ${place} is unknown`,
  EAI_AGAIN: place => `no DNS server answers for ${place}`,
  EHOSTUNREACH: place => `there is no route to ${place}`,
  ENETUNREACH: place => `there is no route to ${place}`,
  ETIMEDOUT: place => `${place} does not answer`,
}

function messageOf(error: Error): string {
  const failed = error instanceof KubeError ? error.failedConnection : undefined
  const words = failed && NETWORK[failed.code]?.(failed.place)
  return words === undefined ? error.message.trimEnd() : `cannot reach the cluster: ${words}`
}

/** Whether JSON output is requested, even if another part of the command line is wrong. */
function wantsJson({ flags }: Pick<Description, 'flags'>, args: readonly string[]): boolean {
  if (!flags.output?.choices?.includes('json')) return false
  try {
    return parseCommand({ flags }, args).values.output === 'json'
  } catch {
    return args.some(
      (arg, index) => /^(-o|--output)=?json$/.test(arg) || (arg === 'json' && /^(-o|--output)$/.test(args[index - 1]!)),
    )
  }
}
