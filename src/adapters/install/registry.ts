/** Pushes to one registry with skopeo, which uses the credentials of `docker login` or `skopeo login`. */
import { hash } from 'node:crypto'
import type { Registries } from '../../ports/index.ts'
import type { BundledFiles } from './bundled-files.ts'
import { pushChart } from './chart.ts'
import { exec, outputsOf, requireProgram } from './programs.ts'
import { dockerConfigFor } from './pull-secret.ts'

const REFUSED = /denied|unauthorized|authentication required|forbidden/i

/** A failure of skopeo is an answer too. */
const tryRun = (argv: readonly string[]) => outputsOf(argv, { exitCodes: [0, 1, 2] })

export function registries(isPlainHttp: boolean, files: BundledFiles): Registries {
  return {
    async checkLogin(registry) {
      await requireProgram('skopeo')
      const target = new Registry({ registry, isPlainHttp }, 'none')
      await target.checkLogin()
      return { needsLogin: await target.needsLogin() }
    },
    dockerConfigFor: host => dockerConfigFor(host),
    pushChart: (registry, version) => pushChart(files, { registry, version, isPlainHttp }),
  }
}

export class Registry {
  readonly #prefix: string
  readonly #version: string
  readonly #verifiesTls: boolean

  constructor({ registry, isPlainHttp }: { registry: string; isPlainHttp: boolean }, version: string) {
    this.#prefix = registry
    this.#version = version
    this.#verifiesTls = !isPlainHttp
  }

  reference(name: string): string {
    return `${this.#prefix}/${name}:${this.#version}`
  }

  /** The digest that this version of the image has there, if any. Rejects if the registry does not answer. */
  async digestOf(name: string): Promise<string | undefined> {
    const { code, stdout, stderr } = await this.#inspect(name)
    if (code === 0) return `sha256:${hash('sha256', stdout)}`
    // Some registries deny access to a repository that does not exist yet. A wrong password then fails the push.
    if (/(manifest|name) unknown|not found/i.test(stderr) || REFUSED.test(stderr)) return undefined
    const hint = /HTTP response to HTTPS|x509/.test(stderr)
      ? '\nIf you trust the network path to it, add --plain-http.'
      : ''
    throw new Error(`cannot read from ${this.#prefix}: ${stderr.trim()}${hint}`)
  }

  /** Rejects if the registry does not answer, or refuses the login. Only a push shows whether that login may write. */
  async checkLogin(): Promise<void> {
    await this.digestOf('controller')
    if (!(await this.needsLogin())) return
    const host = this.#prefix.split('/')[0]!
    const login = ['skopeo', 'login', `--tls-verify=${this.#verifiesTls}`, host]
    // Without input, this only tests the stored login.
    const { code } = await tryRun(login)
    if (code !== 0) throw new Error(`${host} refuses the login, or you have none. Run: ${login.join(' ')}`)
  }

  async needsLogin(): Promise<boolean> {
    return REFUSED.test((await this.#inspect('controller', '--no-creds')).stderr)
  }

  #inspect(name: string, ...flags: string[]) {
    const inspect = ['skopeo', 'inspect', '--raw', `--tls-verify=${this.#verifiesTls}`]
    return tryRun([...inspect, ...flags, `docker://${this.reference(name)}`])
  }

  async push(layout: string, name: string): Promise<void> {
    const copy = ['skopeo', 'copy', '--all', '--preserve-digests', `--dest-tls-verify=${this.#verifiesTls}`]
    await exec([...copy, `oci:${layout}:${name}`, `docker://${this.reference(name)}`])
  }
}
