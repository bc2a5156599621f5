/** Debian's radvd on a machine of a lab. It only ever runs in that machine's network namespace. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { Host } from '../../../src/lab/index.ts'
import type { Advertised } from '../../../src/testing/controller/link-prefix.ts'
import { RADVD } from '../programs.ts'

export class Radvd {
  readonly #host: Host
  readonly #file: string
  #child: ChildProcess | undefined

  /** `dir` is a folder for its files. */
  constructor(host: Host, dir: string) {
    this.#host = host
    this.#file = join(dir, `radvd-${host.name}`)
  }

  /**
   * Starts with these prefixes, like a router after a power cut: it says nothing about those that it had before.
   * `options` are further lines for its interface.
   */
  async advertise(prefixes: readonly Advertised[], options = ''): Promise<void> {
    const lifetimes = prefixes.map(one => (typeof one === 'string' ? ([one, 14_400, 86_400] as const) : one))
    const blocks = lifetimes.map(
      ([prefix, preferred, valid]) =>
        `prefix ${prefix} { AdvPreferredLifetime ${preferred}; AdvValidLifetime ${valid}; };`,
    )
    const config = ['interface eth0 {', 'AdvSendAdvert on;', 'AdvDefaultLifetime 0;', options, ...blocks, '};']
    writeFileSync(`${this.#file}.conf`, config.join('\n'), { mode: 0o600 })
    for (const [prefix] of lifetimes) await this.#host.exec(['ip', 'route', 'replace', prefix, 'dev', 'eth0'])
    await this.stop()
    const files = ['--config', `${this.#file}.conf`, '--pidfile', `${this.#file}.pid`]
    this.#child = this.#host.start([RADVD, '--nodaemon', '--logmethod', 'stderr', ...files])
    this.#child.stderr!.resume()
  }

  async stop(): Promise<void> {
    const child = this.#child
    this.#child = undefined
    if (child?.kill('SIGKILL')) await once(child, 'close')
  }
}

/** The link-local address that Linux makes from the MAC of a lab's machine (RFC 4291 appendix A). */
export function linkLocalOf({ mac }: Pick<Host, 'mac'>): string {
  return `fe80::ff:fe00:${Number.parseInt(mac.slice(-2), 16).toString(16)}`
}
