/** What the user has asked for on the command line. */
import { BITS, parseAddress, parseAddressEntry } from '../core/ip/index.ts'
import { CHECKS, type Check } from './finding.ts'

export interface Options {
  /** The user's values, as arguments for Helm. */
  readonly valueArgs: readonly string[]
  /** The first of them, which name files. */
  readonly fileArgs: readonly string[]
  /** Whether this command line has the addresses, and not only a file or the installed values. */
  readonly hasAddresses: boolean
  readonly wantsSwitch: boolean
  readonly isImagesOnly: boolean
  /** The value of `--images`, for the commands that this run prints. */
  readonly images: string | undefined
  readonly importImage: string
  /** Where local images are pushed. */
  readonly registry: string | undefined
  readonly wantsPullSecret: boolean
  readonly isPlainHttp: boolean
  readonly skippedChecks: readonly Check[]
  readonly isVerbose: boolean
  readonly isDryRun: boolean
  readonly isConfirmed: boolean
}

/** Container tools take a name without a dot or a port for a user of Docker Hub. */
const HOST = /localhost(:\d+)?|[a-z0-9-]+(\.[a-z0-9-]+)+(:\d+)?|[a-z0-9-]+:\d+/
const REGISTRY = new RegExp(`^(${HOST.source})(/[a-z0-9]+([._-]+[a-z0-9]+)*)*/*$`)

export const isRegistry = (text: string): boolean => REGISTRY.test(text)

export function parseRegistry(text: string): string {
  const registry = text.replace(/\/+$/, '')
  if (!isRegistry(registry))
    throw new Error(`--registry ${registry}: write a host and a path in lower case, without a scheme or a tag`)
  return registry
}

/** The checks that one name of `--skip-check` stands for. */
export function checksNamed(name: string): readonly Check[] {
  const checks = CHECKS.filter(check => name === 'all' || check === name)
  if (checks.length === 0) throw new Error(`--skip-check ${name}: write all, or some of ${CHECKS.join(', ')}`)
  return checks
}

/** Writes out what a pool does not accept: a single address, and a range such as 192.168.1.240-250. */
export function poolEntryOf(typed: string): string {
  const text = typed.trim()
  const address = parseAddress(text)
  if (address !== undefined) return `${text}/${BITS[address.family]}`
  const entry = text.replace(/^((?:\d+\.){3})(\d+) *- *(\d+)$/, '$1$2-$1$3')
  const parsed = parseAddressEntry(entry)
  if ('error' in parsed) throw new Error(`--addresses ${text}: ${parsed.error}`)
  return entry
}
