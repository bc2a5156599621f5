/** frr-k8s on a node of the lab: its controller, its reloader and FRR, with directories of their own as in its pod. */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync, globSync } from 'node:fs'
import { join } from 'node:path'
import { must, run } from '../src/lab/host/command.ts'
import { type Lab, waitFor } from '../src/lab/index.ts'
import { FRR_K8S, FRR_K8S_RELOADER } from '../test/framework/programs.ts'

const PROGRAM = join(FRR_K8S, 'frr-k8s-controller')

/** Its CustomResourceDefinitions. */
export function frrK8sCrds(): string[] {
  return globSync('deploy/frr-k8s/daemon/crds/frrk8s.*.yaml')
}

/** A copy of /etc that nobody else sees: frr-k8s has fixed paths below it. */
const DIRECTORIES = `mount -t tmpfs tmpfs /mnt && cp -a /etc/. /mnt/ && mount --move /mnt /etc &&
  mount -t tmpfs tmpfs /run/frr
mkdir -p /etc/frr_reloader && rm -rf /etc/frr/* && chmod 755 /run/frr
echo 'service integrated-vtysh-config' >/etc/frr/vtysh.conf
printf 'frr defaults traditional\\n' >/etc/frr/frr.conf
chown -R frr:frr /run/frr /etc/frr && echo ready && exec sleep infinity`

export class FrrK8sDaemon {
  readonly #lab: Lab
  readonly #node: string
  #holder: ChildProcess | undefined
  #frr: ChildProcess[] = []
  #reloader: ChildProcess | undefined
  #controller: ChildProcess | undefined

  constructor(lab: Lab, node: string) {
    this.#lab = lab
    this.#node = node
  }

  async start(): Promise<void> {
    if (!existsSync(PROGRAM)) throw new Error('frr-k8s is missing: npm run test:cluster -- frr-k8s builds it')
    const mounts = ['unshare', '--mount', '--propagation', 'private', 'sh', '-c', DIRECTORIES]
    const args = ['netns', 'exec', this.#lab.netns(this.#node), 'setpriv', '--pdeathsig', 'KILL', ...mounts]
    this.#holder = spawn('ip', args, { stdio: ['ignore', 'pipe', 'inherit'] })
    await Promise.race([once(this.#holder.stdout!, 'data'), once(this.#holder, 'exit')])
    await this.startFrr()
    await this.startReloader()
    this.startController()
  }

  async startFrr(): Promise<void> {
    for (const name of ['zebra', 'staticd', 'bfdd', 'bgpd']) {
      this.#frr.push(this.#spawn(`/usr/lib/frr/${name}`, '-A', '127.0.0.1', ...(name === 'bgpd' ? ['-p', '0'] : [])))
      await waitFor(async () => (await this.vtysh('show daemons')).includes(name), `${name} to answer`)
    }
    await must(this.#inside('vtysh', '-b'))
  }

  async startReloader(): Promise<void> {
    const pidFile = '/etc/frr_reloader/reloader.pid'
    this.#reloader = this.#spawn('bash', FRR_K8S_RELOADER)
    await waitFor(async () => (await run(this.#inside('cat', pidFile))).code === 0, 'the reloader')
  }

  startController(): void {
    const flags = [`--node-name=${this.#node}`, '--namespace=metallb-system']
    this.#controller = this.#spawn(
      'env',
      `KUBECONFIG=${join(this.#lab.dir, 'users/admin.kubeconfig')}`,
      PROGRAM,
      ...flags,
    )
  }

  /** Standard output; empty where it fails. */
  async vtysh(command: string): Promise<string> {
    return (await run(this.#inside('vtysh', '-c', command))).stdout
  }

  async stop(): Promise<void> {
    const children = [this.#controller, this.#reloader, ...this.#frr, this.#holder]
    await killed(children.filter(child => child !== undefined))
  }

  #inside(...argv: string[]): string[] {
    return ['nsenter', '-t', String(this.#holder!.pid), '-m', '-n', ...argv]
  }

  #spawn(...argv: string[]): ChildProcess {
    const [program = '', ...args] = this.#inside('setpriv', '--pdeathsig', 'KILL', ...argv)
    return spawn(program, args, { stdio: 'ignore' })
  }
}

async function killed(children: readonly ChildProcess[]): Promise<void> {
  const ended = children.map(child => child.exitCode ?? child.signalCode ?? once(child, 'exit'))
  for (const child of children) child.kill('SIGKILL')
  await Promise.all(ended)
}
