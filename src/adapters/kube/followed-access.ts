/** Reads CA, client certificate, token and kubeconfig again whenever one of the files changes. */
import type { Access, Identity, TlsTrust } from './access.ts'
import { FollowedFiles } from './followed-files.ts'

type Read = (files: FollowedFiles) => Promise<Access>
type Complain = (error: Error) => void

export class FollowedAccess implements Access {
  readonly #read: Read
  #files: FollowedFiles
  #access: Access
  #reading: Promise<void> | undefined
  readonly #complain: Complain
  readonly #checkEveryMs: number
  #nextCheckMs = 0

  /** Rejects with CredentialsError. */
  static async open(read: Read, complain: Complain = () => {}, checkEveryMs = 0): Promise<FollowedAccess> {
    const files = new FollowedFiles()
    return new FollowedAccess(read, files, await read(files), complain, checkEveryMs)
  }

  private constructor(read: Read, files: FollowedFiles, access: Access, complain: Complain, checkEveryMs: number) {
    this.#read = read
    this.#files = files
    this.#access = access
    this.#complain = complain
    this.#checkEveryMs = checkEveryMs
  }

  get source(): string {
    return this.#access.source
  }

  get server(): URL {
    return this.#access.server
  }

  get tls(): TlsTrust {
    return this.#access.tls
  }

  get proxy(): URL | undefined {
    return this.#access.proxy
  }

  get namespace(): string | undefined {
    return this.#access.namespace
  }

  async identity(): Promise<Identity> {
    const nowMs = performance.now()
    if (nowMs >= this.#nextCheckMs) {
      this.#nextCheckMs = nowMs + this.#checkEveryMs
      if (this.#files.changed()) this.#reading ??= this.#readAgain()
    }
    await this.#reading
    return await this.#access.identity()
  }

  renew(): boolean {
    this.#nextCheckMs = 0
    return this.#access.renew() || this.#files.changed()
  }

  /** Keeps the last valid credentials while files are missing or do not match, as in the middle of an update. */
  async #readAgain(): Promise<void> {
    const files = new FollowedFiles()
    try {
      this.#access = await this.#read(files)
      this.#files = files
    } catch (error) {
      this.#complain(error as Error) // the next check tries again
    } finally {
      this.#reading = undefined
    }
  }
}
