/** Reads the keys of memberlist and heartbeats from the mounted Secret, and reloads them after changes. */
import { hash } from 'node:crypto'
import { type FSWatcher, readdirSync, readFileSync, watch } from 'node:fs'
import { join } from 'node:path'
import { aesGcm } from '../../adapters/system/aead.ts'
import type { KeyChange } from '../../control/speaker/membership/index.ts'
import type { Logger, Task } from '../../ports/index.ts'
import { type Keyring, keyOf, type MemberlistConfig } from '../../protocols/memberlist/index.ts'
import { Fatal } from '../daemon.ts'

const SECRET = 'secretkey'

/**
 * Returns the key to send with, then further accepted ones for key changes, from files named `secretkey-…`. Empty if
 * nothing is to be encrypted.
 */
export function readSecrets(directory: string): Uint8Array[] {
  if (directory === '') return []
  try {
    const others = readdirSync(directory).filter(name => name.startsWith(`${SECRET}-`))
    const [own, ...rest] = [SECRET, ...others.sort()].map(name => new Uint8Array(readFileSync(join(directory, name))))
    return own!.length === 0 ? [] : [own!, ...rest.filter(({ length }) => length > 0)]
  } catch (error) {
    throw new Fatal({ op: 'startup', error, msg: 'failed to read memberlist secret key file' })
  }
}

/**
 * Each secret gives memberlist two keys. The first is that of all our releases, and of upstream's up to 0.16.1. From
 * 0.16.2 on, upstream uses the secret's SHA-256.
 */
export function keyringOf(secrets: readonly Uint8Array[], config: MemberlistConfig): Keyring | undefined {
  if (secrets.length === 0) return undefined
  const { verifyIncoming, sealOutgoing } = config
  const keys = secrets.flatMap(secret => [keyOf(secret), hash('sha256', secret, 'buffer')]).map(aesGcm)
  return { keys, verifyIncoming, sealOutgoing }
}

/** Watches the mounted Secret. kubelet updates it by replacing a symbolic link. */
export class KeyReload implements Task {
  readonly name = 'memberlist keys'
  readonly #directory: string
  readonly #log: Logger
  readonly #keys: Pick<KeyChange, 'set' | 'stop'>
  #watcher: FSWatcher | undefined

  constructor(directory: string, log: Logger, keys: Pick<KeyChange, 'set' | 'stop'>) {
    this.#directory = directory
    this.#log = log
    this.#keys = keys
  }

  /** If the node allows no further watches (`fs.inotify`), the speaker runs with the keys that it has read. */
  start(): void {
    const failed = (error: unknown) =>
      this.#log.error({ op: 'memberlistKeys', error, msg: 'cannot watch the key files, a change needs a restart' })
    try {
      this.#watcher = watch(this.#directory, () => this.#reload())
      this.#watcher.on('error', failed)
    } catch (error) {
      failed(error)
    }
  }

  stop(): void {
    this.#watcher?.close()
    this.#keys.stop()
  }

  /** Ignores a missing or empty Secret, so that encryption is never turned off in a running process. */
  #reload(): void {
    try {
      const secrets = readSecrets(this.#directory)
      if (secrets.length > 0) this.#keys.set(secrets)
    } catch (error) {
      this.#log.debug({ op: 'memberlistKeys', error, msg: 'cannot read the key files, still using the previous keys' })
    }
  }
}
