/** A machine in QEMU that runs the commands which it gets on its console. */
import { type ChildProcessWithoutNullStreams, spawn } from 'node:child_process'
import { globSync } from 'node:fs'
import { join } from 'node:path'
import { inside, waitFor } from '../../../src/lab/index.ts'
import { KERNEL_PARAMETERS, qemuCommand } from '../../../tools/kernel/qemu.ts'
import type { Platform } from './platforms.ts'

const ANSWER_MS = 300_000
/** init.sh prints this line when it has started, and after each command. */
const EXIT_LINE = /@exit (\d+)\n/

export interface Hardware {
  readonly initramfs: string
  /** QEMU runs in this network namespace, which has the tap devices. */
  readonly netns: string
  /** They become eth0, eth1 and so on. */
  readonly links: readonly { readonly tap: string; readonly mac: string }[]
}

export class VirtualMachine {
  readonly #qemu: ChildProcessWithoutNullStreams
  #output = ''

  constructor(platform: Platform, { initramfs, netns, links }: Hardware) {
    const qemu = qemuCommand(platform.qemu, {
      machine: platform.machine,
      cpu: platform.cpu,
      smp: '2', // on a slow host, the speaker alone takes over half of an emulated processor
      m: '1500M',
      netdev: links.map(({ tap }) => `tap,id=${tap},ifname=${tap},script=no,downscript=no`),
      device: links.map(({ tap, mac }) => `virtio-net-pci,netdev=${tap},mac=${mac},romfile=`),
      kernel: join(platform.kernel, globSync('boot/vmlinuz*', { cwd: platform.kernel })[0]!),
      initrd: initramfs,
      append: `console=${platform.console} ${KERNEL_PARAMETERS}`,
    })
    const [program = '', ...args] = [...inside(netns), ...qemu]
    this.#qemu = spawn(program, args)
    this.#qemu.stdin.on('error', () => {}) // #answer reports that QEMU has ended
    for (const stream of [this.#qemu.stdout, this.#qemu.stderr]) stream.on('data', text => (this.#output += text))
  }

  async booted(): Promise<void> {
    await this.#answer('the boot')
  }

  /** Runs shell commands, and returns their output. Rejects at the first that fails. Calls must not overlap. */
  sh(...commands: readonly string[]): Promise<string> {
    const line = commands.join('; ')
    this.#qemu.stdin.write(`${line}\n`)
    return this.#answer(`'${line}'`)
  }

  powerOff(): void {
    this.#qemu.kill('SIGKILL')
  }

  async #answer(what: string): Promise<string> {
    const exitLine = () => {
      if (this.#qemu.stdout.closed) throw new Error(`QEMU has ended during ${what}:\n${this.#output}`)
      return EXIT_LINE.exec(this.#output) ?? undefined
    }
    const { index, 1: code } = await waitFor(exitLine, `${what} in QEMU`, ANSWER_MS)
    const text = this.#output.slice(0, index).trim()
    this.#output = ''
    if (code !== '0') throw new Error(`${what} failed in QEMU (${code}): ${text}`)
    return text
  }
}
