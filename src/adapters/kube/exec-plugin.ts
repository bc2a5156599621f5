/**
 * Credential plugins:
 * https://kubernetes.io/docs/reference/access-authn-authz/authentication/#client-go-credential-plugins
 */

import { once } from 'node:events'
import { type Fields, isFields } from '../../core/collections/fields.ts'
import { CredentialsError, type Identity } from './access.ts'
import type { PluginPolicy } from './kuberc.ts'
import { findProgram } from './plugin-program.ts'

export interface ExecPlugin {
  /** File and field, for messages. */
  readonly where: string
  readonly command: string
  readonly policy: PluginPolicy
  readonly args: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly apiVersion: string
  /** Passed in KUBERNETES_EXEC_INFO if provideClusterInfo is set. */
  readonly cluster?: Fields
}

const TIMEOUT_MS = 60_000
/** How long before its end a credential is renewed. */
const EARLY_MS = 10_000

/** Runs the plugin if the last credential has expired or was refused. Simultaneous calls share one run. */
export class ExecIdentity {
  readonly #plugin: ExecPlugin
  readonly #now: () => number
  #running: Promise<Identity> | undefined
  #expires = 0

  constructor(plugin: ExecPlugin, now: () => number) {
    this.#plugin = plugin
    this.#now = now
  }

  identity(): Promise<Identity> {
    if (this.#running !== undefined && this.#now() < this.#expires) return this.#running
    this.#expires = Number.POSITIVE_INFINITY
    const running = this.#run()
    running.catch(() => this.forget())
    this.#running = running
    return running
  }

  forget(): void {
    this.#running = undefined
  }

  async #run(): Promise<Identity> {
    const { where } = this.#plugin
    const status = statusOf(where, await runPlugin(this.#plugin))
    const expires = typeof status.expirationTimestamp === 'string' ? Date.parse(status.expirationTimestamp) : Number.NaN
    this.#expires = Number.isNaN(expires) ? Number.POSITIVE_INFINITY : expires - EARLY_MS
    const { token, clientCertificateData: cert, clientKeyData: key } = status
    if (typeof cert === 'string' && typeof key === 'string')
      return { cert, key, ...(typeof token === 'string' && { token }) }
    if (typeof token === 'string' && token !== '') return { token }
    throw new CredentialsError(`${where}: the plugin gave neither a token nor a certificate with its key`)
  }
}

async function runPlugin({ where, command, policy, args, env, apiVersion, cluster }: ExecPlugin): Promise<string> {
  const allowed = await policy(command)
  // cross-spawn starts the batch files of Windows. By itself it would look in the current folder before the PATH.
  const program = findProgram(allowed, process.env) ?? allowed
  const { spawn } = await import('cross-spawn')
  const info = { apiVersion, kind: 'ExecCredential', spec: { interactive: false, ...(cluster && { cluster }) } }
  const child = spawn(program, args, {
    env: { ...process.env, ...env, KUBERNETES_EXEC_INFO: JSON.stringify(info) },
    stdio: ['ignore', 'pipe', 'ignore'],
    signal: AbortSignal.timeout(TIMEOUT_MS),
  })
  // The message quotes neither output nor environment, because both may contain secrets.
  const failed = (why: unknown) => new CredentialsError(`${where}: ${command} failed: ${why}`)
  const stdout = child.stdout!.setEncoding('utf8')
  const [output, [code, signal]] = await Promise.all([stdout.toArray(), once(child, 'close')]).catch(error => {
    stdout.destroy()
    throw failed(error.name === 'AbortError' ? 'time-out' : error.code)
  })
  if (code !== 0) throw failed(code ?? signal)
  return output.join('')
}

function statusOf(where: string, output: string): Fields {
  let answer: unknown
  try {
    answer = JSON.parse(output)
  } catch {
    throw new CredentialsError(`${where}: the plugin did not print JSON`)
  }
  if (!isFields(answer) || answer.kind !== 'ExecCredential' || !isFields(answer.status))
    throw new CredentialsError(`${where}: the plugin did not print an ExecCredential with a status`)
  return answer.status
}
