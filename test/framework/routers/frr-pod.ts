/**
 * The FRR of a speaker's pod: the daemons and the reloader, with directories of their own where FRR's image has them.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { must, run } from '../../../src/lab/host/command.ts'
import { waitFor } from '../../../src/lab/index.ts'
import { inRelease, RELEASES } from './frr-releases.ts'

const RELOADER = resolve(import.meta.dirname, '../../../deploy/image/frr-reloader.sh')
const PATH = 'PATH=/usr/sbin:/usr/bin'
/** `mgmtd` came with FRR 9. */
const DAEMONS = ['zebra', 'mgmtd', 'staticd', 'bfdd', 'bgpd']
/** As in a new pod. */
const DIRECTORIES = `mount -t tmpfs tmpfs /run/frr
mount -t tmpfs tmpfs /etc/frr
chmod 755 /run/frr /etc/frr
echo 'service integrated-vtysh-config' >/etc/frr/vtysh.conf
printf 'frr defaults traditional\\nlog stdout informational\\n' >/etc/frr/frr.conf
chown -R frr:frr /run/frr /etc/frr
echo ready
exec sleep infinity`

export class FrrPod {
  /** That the speaker and the reloader share. */
  readonly volume = mkdtempSync('/tmp/metallb-frr-')
  readonly #network: readonly string[]
  readonly #root: string
  #holder: ChildProcess | undefined
  #daemons: ChildProcess[] = []
  #reloader: ChildProcess | undefined
  #log = ''

  /** Default: the network of this process, and the first of the releases. */
  constructor(netns?: string, root = RELEASES[0]![1]) {
    this.#root = root
    this.#network = netns === undefined ? [] : ['ip', 'netns', 'exec', netns]
  }

  async start(): Promise<void> {
    const own = ['setpriv', '--pdeathsig', 'KILL', 'unshare', '--mount', '--propagation', 'private']
    const holder = inRelease(this.#root, ['sh', '-ec', DIRECTORIES])
    const [program = '', ...args] = [...this.#network, ...own, ...holder]
    this.#holder = spawn(program, args, { stdio: ['ignore', 'pipe', 'inherit'] })
    await once(this.#holder.stdout!, 'data')
    await this.startDaemons()
    this.startReloader()
  }

  /** They begin with what was saved, as in a restarted container. */
  async startDaemons(): Promise<void> {
    for (const name of DAEMONS) {
      if (!existsSync(join(this.#root, 'usr/lib/frr', name))) continue
      const flags = name === 'bgpd' ? ['-p', '0'] : []
      this.#daemons.push(this.#spawn(`/usr/lib/frr/${name}`, '-A', '127.0.0.1', ...flags))
      await waitFor(async () => (await this.vtysh('show daemons')).includes(name), `${name} to answer`)
    }
    await must(this.#inside('vtysh', '-b'))
  }

  async killDaemons(): Promise<void> {
    await killed(this.#daemons.splice(0))
  }

  startReloader(): void {
    const readOnly = 'TMPDIR=/proc' // as the root of its container is
    const reloader = this.#spawn('env', `SHARED_VOLUME=${this.volume}`, readOnly, 'bash', RELOADER)
    reloader.stdout!.on('data', chunk => {
      this.#log += chunk
    })
    this.#reloader = reloader
  }

  async killReloader(): Promise<void> {
    if (this.#reloader) await killed([this.#reloader])
  }

  /** The environment of a speaker that uses this FRR. */
  get speakerEnv(): Record<string, string> {
    return {
      METALLB_BGP_TYPE: 'frr',
      FRR_CONFIG_FILE: join(this.volume, 'frr.conf'),
      FRR_RELOADER_PID_FILE: join(this.volume, 'reloader.pid'),
    }
  }

  /** What the reloader has printed. */
  get log(): string {
    return this.#log
  }

  /** What the speaker has written. */
  get config(): string {
    return readFileSync(join(this.volume, 'frr.conf'), 'utf8')
  }

  /** The folder with the sockets of the daemons. */
  get sockets(): string {
    return `/proc/${this.#holder!.pid}/root/run/frr`
  }

  /** Standard output; empty where it fails. */
  async vtysh(command: string): Promise<string> {
    return (await run(this.#inside('vtysh', '-c', command))).stdout
  }

  /** A further program of the pod, which ends with the daemons. */
  run(...argv: string[]): void {
    this.#daemons.push(this.#spawn(...argv))
  }

  async stop(): Promise<void> {
    await this.killReloader()
    await this.killDaemons()
    if (this.#holder) await killed([this.#holder])
    rmSync(this.volume, { recursive: true, force: true })
  }

  #inside(...argv: string[]): string[] {
    return ['nsenter', '-t', String(this.#holder!.pid), '-m', '-n', 'env', PATH, ...argv]
  }

  #spawn(...argv: string[]): ChildProcess {
    const [program = '', ...args] = this.#inside('setpriv', '--pdeathsig', 'KILL', ...argv)
    return spawn(program, args, { stdio: ['ignore', 'pipe', 'ignore'] })
  }
}

async function killed(children: readonly ChildProcess[]): Promise<void> {
  const ended = children.map(child => child.exitCode ?? child.signalCode ?? once(child, 'exit'))
  for (const child of children) child.kill('SIGKILL')
  await Promise.all(ended)
}
