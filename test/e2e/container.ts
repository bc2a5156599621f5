/**
 * Runs controller or speaker from its image as a cluster does: runc starts it with a read-only root, and with the user,
 * capabilities, arguments, variables and volumes of deploy/. This covers what the kernel does differently for process 1, and the
 * restrictions of a Pod.
 *
 *   const lab = await startLab({ nodes: 1, metallb: false })
 *   const speaker = await startContainer(lab, 'speaker', { node: 'node1' })
 *   await speaker.ready()
 *   await speaker.stop()                                 // the exit code
 *
 * The container uses the network of the lab's machine, as with `hostNetwork`.
 */
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { chownSync, existsSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Host, type Lab, nodeCommand, type Output, run, waitFor } from '../../src/lab/index.ts'
import { KubeError } from '../../src/ports/index.ts'
import { imageRoot } from './image-root.ts'
import { runtimeConfig } from './runtime-config.ts'
import {
  type ContainerSpec,
  containerSpec,
  type DaemonName,
  type PodSpec,
  podSpecOf,
  serviceAccount,
  type Volume,
} from './workload.ts'

export interface ContainerOptions {
  /** The node to run on. Default: the first node for a speaker, the machine of the API server for a controller. */
  readonly node?: string
  /** Further environment variables, e.g. `HANG_ON_SIGUSR2`. */
  readonly env?: Readonly<Record<string, string>>
}

/** With this environment, SIGUSR2 blocks the main thread forever. Other threads continue. */
export const HANG_ON_SIGUSR2 = {
  NODE_OPTIONS: `--import=data:text/javascript,process.on('SIGUSR2',()=>{for(;;);})`,
}

const READY_MS = 60_000
/** A kubelet grants this much, even if the Pod asks for less. */
const SHORTEST_GRACE_MS = 2000

/** Resolves when the container runs, before the daemon is ready. */
export function startContainer(lab: Lab, daemon: DaemonName, options: ContainerOptions = {}): Promise<Container> {
  const host = placeOf(lab, daemon, options.node)
  const name = host === lab.control ? 'controller-0' : `${daemon}-${host.name}`
  return startPod(lab, { name, host, spec: podSpecOf(daemon) }, options.env)
}

interface Pod {
  readonly name: string
  /** Has the name of the node, and the network of the Pod. */
  readonly host: Host
  readonly spec: PodSpec
}

/** Starts the first container of a Pod. */
export async function startPod(
  lab: Lab,
  { name, host, spec: pod }: Pod,
  env: ContainerOptions['env'] = {},
): Promise<Container> {
  const root = await imageRoot()
  const facts = { name, nodeName: host.name, address: host.address }
  // Waits for volumes like a kubelet: the controller creates the speaker's Secret.
  const spec = await waitFor(() => containerSpec(pod, facts, lab).catch(unlessMissing), `the volumes of ${name}`)
  const account = await serviceAccount(pod.serviceAccountName, lab)
  const volumes = [...spec.volumes, account.volume]
  const dir = join(lab.dir, 'containers', name)
  rmSync(dir, { recursive: true, force: true })
  for (const volume of volumes) writeVolume(dir, volume, spec)
  const config = runtimeConfig(spec, {
    root,
    netns: `/run/netns/${host.netns}`,
    env: { HOME: '/', ...account.env, ...spec.env, ...env },
    volumes: volumes.map(({ path }) => ({ path, source: sourceOf(dir, path) })),
  })
  writeFileSync(join(dir, 'config.json'), JSON.stringify(config))
  const container = new Container(dir, `${lab.plan.name}-${name}`, host, spec)
  await waitFor(() => container.runs(), `${name} to start`).catch(error => {
    throw new Error(`${(error as Error).message}: ${container.log}`)
  })
  return container
}

function placeOf(lab: Lab, daemon: DaemonName, node: string | undefined): Host {
  return node === undefined && daemon === 'controller' ? lab.control : lab.node(node ?? 1)
}

export class Container {
  /** Resolves with the exit code. After a signal it is 128 plus the number of the signal. */
  readonly ended: Promise<number>
  /** The output so far. */
  log = ''
  readonly #runc: ChildProcess
  readonly #dir: string
  readonly #id: string
  readonly #host: Host
  readonly #spec: ContainerSpec

  /** `dir` has its config.json. */
  constructor(dir: string, id: string, host: Host, spec: ContainerSpec) {
    this.#dir = dir
    this.#id = id
    this.#host = host
    this.#spec = spec
    const run = ['run', `--bundle=${dir}`, `--pid-file=${this.#pidFile}`, id]
    this.#runc = spawn('runc', run, { stdio: ['ignore', 'pipe', 'pipe'] })
    this.ended = once(this.#runc, 'close').then(([code]) => code)
    for (const stream of [this.#runc.stdout!, this.#runc.stderr!])
      stream.on('data', chunk => {
        this.log += chunk
      })
  }

  get #pidFile(): string {
    return join(this.#dir, 'pid')
  }

  /** The pid of the daemon outside the container, where it is not 1. */
  get pid(): number {
    return Number(readFileSync(this.#pidFile, 'utf8'))
  }

  /** True once the image's start program has replaced itself with the daemon. */
  runs(): boolean {
    if (this.#runc.exitCode !== null) throw new Error('the container ended at its start')
    return existsSync(this.#pidFile) && readFileSync(`/proc/${this.pid}/cmdline`, 'utf8').includes('metallb.js\0')
  }

  /** Resolves when the liveness and readiness probes of the manifest succeed. */
  async ready(): Promise<void> {
    const { liveness, readiness } = this.#spec.probes
    for (const url of [readiness, liveness]) {
      const asked = nodeCommand('fetch', [url, String(READY_MS)])
      const { code, stderr } = await this.#host.exec(asked, { timeoutMs: 2 * READY_MS })
      if (code !== 0) throw new Error(`${url} did not succeed: ${stderr}\n${this.log.slice(-3000)}`)
    }
  }

  /** Sends a signal from outside. Process 1 receives only signals that it handles, and SIGKILL. */
  signal(name: NodeJS.Signals): void {
    process.kill(this.pid, name)
  }

  /** Runs a program of the image in the container, with the same user and capabilities. */
  exec(argv: readonly string[], options?: Parameters<typeof run>[1]): Promise<Output> {
    return run(['runc', 'exec', this.#id, ...argv], options)
  }

  /** Sends SIGTERM, and SIGKILL after the manifest's grace period. Returns the value of `ended`. */
  async stop(): Promise<number> {
    if (this.#runc.exitCode === null) {
      this.signal('SIGTERM')
      const kill = () => run(['runc', 'kill', this.#id, 'KILL'])
      const late = setTimeout(kill, Math.max(this.#spec.graceMs, SHORTEST_GRACE_MS))
      await this.ended
      clearTimeout(late)
    }
    return await this.ended
  }
}

export function unlessMissing(error: unknown): undefined {
  if (error instanceof KubeError && error.code === 'NOT_FOUND') return undefined
  throw error
}

function writeVolume(dir: string, { path, files }: Volume, { user, group }: ContainerSpec): void {
  const home = sourceOf(dir, path)
  mkdirSync(home, { recursive: true })
  for (const [name, content] of Object.entries(files)) {
    writeFileSync(join(home, name), content, { mode: 0o440 })
    chownSync(join(home, name), user, group)
  }
}

/** All volumes share one directory tree, so that one volume can be mounted inside another. */
function sourceOf(dir: string, path: string): string {
  return join(dir, 'volumes', path)
}
