/** Reads tls.crt and tls.key from a directory, as Kubernetes mounts a Secret, and again whenever they change. */
import { readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { createSecureContext } from 'node:tls'
import type { Clock, KeyPair, Logger, Timer } from '../../ports/index.ts'

export interface CertificateDirectoryOptions {
  readonly clock: Clock
  readonly log: Logger
  readonly dir: string
  /** Other file names than tls.crt and tls.key. */
  readonly files?: { readonly cert: string; readonly key: string }
}

const POLL_MS = 5_000

export class CertificateDirectory {
  readonly #options: CertificateDirectoryOptions
  #last: KeyPair | undefined
  #timer: Timer | undefined

  constructor(options: CertificateDirectoryOptions) {
    this.#options = options
  }

  /** Undefined if there is no key pair, or certificate and key do not match, as in the middle of an update. */
  read(): KeyPair | undefined {
    const { dir, log, files = { cert: join(dir, 'tls.crt'), key: join(dir, 'tls.key') } } = this.#options
    try {
      if (statSync(files.cert, { throwIfNoEntry: false }) === undefined) return undefined // cheaper than an exception
      const cert = readFileSync(files.cert, 'utf8')
      const key = readFileSync(files.key, 'utf8')
      if (cert === '' && key === '') return undefined // the Secret is empty after the installation
      if (cert !== this.#last?.cert || key !== this.#last.key) createSecureContext({ cert, key })
      log.recovered({ op: 'certificate', path: dir }, 'serving certificate can be used again')
      this.#last = { cert, key }
      return this.#last
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code !== 'ENOENT')
        log.error({ op: 'certificate', path: dir, error, msg: 'serving certificate cannot be used' })
      return undefined
    }
  }

  /**
   * Calls the listener with each new key pair until `stop`. Polls, because file events miss the symlinks that kubelet
   * replaces.
   */
  watch(changed: (pair: KeyPair) => void): void {
    this.#timer = this.#options.clock.after(POLL_MS, () => {
      const before = this.#last?.cert
      const pair = this.read()
      if (pair !== undefined && pair.cert !== before) {
        this.#options.log.info({ op: 'certificate', path: this.#options.dir, msg: 'serving certificate reloaded' })
        changed(pair)
      }
      this.watch(changed)
    })
  }

  stop(): void {
    this.#timer?.cancel()
  }
}
