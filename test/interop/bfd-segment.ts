// Routers for the BFD tests: FRR's zebra and bfdd in network namespaces. This process is the node.
import { type ChildProcess, execFileSync, fork, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { waitFor } from '../../src/lab/wait.ts'
import { enterFreshNetwork } from '../framework/lab/fresh-network.ts'
import { inRelease } from '../framework/routers/frr-releases.ts'
import type { Command, CommandResult } from './command-runner.ts'

const made: string[] = []

let runner: ChildProcess | undefined
let lastId = 0

/**
 * Runs a command from another process. Node forks to start one, and until the copy is made no thread of this process
 * can use new memory. On a busy machine that stopped the BFD thread for up to 800 ms, longer than the detection time.
 */
function run(...words: string[]): Promise<string> {
  runner ??= fork(new URL('./command-runner.ts', import.meta.url), { execArgv: [] })
  const started = runner
  const id = ++lastId
  return new Promise((resolve, reject) => {
    const receive = ({ id: answered, stdout, error }: CommandResult) => {
      if (answered !== id) return
      started.off('message', receive)
      if (error === undefined) resolve(stdout)
      else reject(new Error(error))
    }
    started.on('message', receive)
    started.send({ id, words } satisfies Command)
  })
}

export function ip(...words: string[]): void {
  execFileSync('ip', words.join(' ').split(' '), { stdio: ['ignore', 'ignore', 'inherit'] })
}

/** Moves this process into a network namespace of its own. Call it once, before anything else. */
export function becomeNode(): void {
  enterFreshNetwork()
  ip('link set lo up')
}

export function addNamespace(label: string): string {
  const name = `bfd${process.pid}${label}`
  ip('netns add', name)
  made.push(name)
  ip('-n', name, 'link set lo up')
  return name
}

/** Connects this node, or the namespace `from`, to the namespace. Both ends get an IPv4 and an IPv6 address. */
export function cable(name: string, namespace: string, subnet: number, from?: string): void {
  ip(`link add ${name} ${from ? `netns ${from} ` : ''}type veth peer name ${name} netns ${namespace}`)
  for (const [end, host] of [
    [from, 1],
    [namespace, 2],
  ] as const) {
    const at = end === undefined ? '' : `-n ${end} `
    ip(`${at}addr add 10.77.${subnet}.${host}/24 dev ${name}`)
    ip(`${at}addr add fd77:${subnet}::${host}/64 dev ${name} nodad`)
    ip(`${at}link set ${name} up`)
  }
}

export interface FrrPeer {
  readonly peer: string
  readonly status: 'up' | 'down' | 'init' | 'shutdown'
  readonly diagnostic: string
  readonly 'remote-diagnostic': string
  readonly 'remote-receive-interval': number
  readonly 'remote-transmit-interval': number
  readonly 'remote-echo-receive-interval': number
  readonly 'echo-transmit-interval': number
}

export interface FrrCounters {
  readonly peer: string
  readonly 'control-packet-input': number
  readonly 'echo-packet-input': number
  readonly 'session-down': number
}

export class Frr {
  readonly namespace: string
  readonly #directories: string[] = []
  readonly #root: string
  readonly #daemons: ChildProcess[] = []
  #bfdd: ChildProcess | undefined

  private constructor(namespace: string, root: string) {
    this.#root = root
    this.namespace = namespace
  }

  static async start(namespace: string, root: string): Promise<Frr> {
    const frr = new Frr(namespace, root)
    for (const directory of [`/etc/frr/${namespace}`, `/run/frr/${namespace}`]) {
      mkdirSync(directory, { recursive: true })
      execFileSync('chown', ['frr:frr', directory])
      frr.#directories.push(directory)
    }
    writeFileSync(`/etc/frr/${namespace}/empty.conf`, '')
    frr.#spawn('zebra')
    await waitFor(() => frr.#answers('zebra'), 'zebra to answer')
    await frr.startBfdd()
    return frr
  }

  async startBfdd(): Promise<void> {
    this.#bfdd = this.#spawn('bfdd')
    await waitFor(() => this.#answers('bfdd'), 'bfdd to answer')
  }

  /** Kills bfdd with SIGKILL, so its peers get no AdminDown. */
  async killBfdd(): Promise<void> {
    this.#bfdd?.kill('SIGKILL')
    await once(this.#bfdd!, 'exit')
  }

  async configure(...lines: string[]): Promise<void> {
    await this.vtysh('configure terminal', 'bfd', ...lines)
  }

  async vtysh(...commands: string[]): Promise<string> {
    const words = commands.flatMap(command => ['-c', command])
    const vtysh = inRelease(this.#root, ['vtysh', '-N', this.namespace, ...words])
    return await run('ip', 'netns', 'exec', this.namespace, ...vtysh)
  }

  async peer(address: string): Promise<FrrPeer | undefined> {
    const peers = JSON.parse(await this.vtysh('show bfd peers json')) as FrrPeer[]
    return peers.find(({ peer }) => peer === address)
  }

  async counters(address: string): Promise<FrrCounters> {
    const peers = JSON.parse(await this.vtysh('show bfd peers counters json')) as FrrCounters[]
    return peers.find(({ peer }) => peer === address)!
  }

  async stop(): Promise<void> {
    const alive = this.#daemons.filter(child => child.exitCode === null && child.signalCode === null)
    for (const child of alive) child.kill('SIGKILL')
    await Promise.all(alive.map(child => once(child, 'exit')))
    for (const directory of this.#directories) rmSync(directory, { recursive: true, force: true })
  }

  #spawn(daemon: string): ChildProcess {
    const { namespace } = this
    // A real router has its own processors, so the daemons run with real-time priority.
    const words = [
      'chrt',
      '-f',
      '30',
      `/usr/lib/frr/${daemon}`,
      '-N',
      namespace,
      '-f',
      `/etc/frr/${namespace}/empty.conf`,
      '-P',
      '0',
    ]
    const stdio = process.env.FRR_DEBUG ? 'inherit' : 'ignore'
    const child = spawn('ip', ['netns', 'exec', namespace, ...inRelease(this.#root, words)], { stdio })
    this.#daemons.push(child)
    return child
  }

  async #answers(daemon: string): Promise<boolean> {
    try {
      await this.vtysh(`show ${daemon === 'zebra' ? 'interface brief' : 'bfd peers brief'}`)
      return true
    } catch {
      return false
    }
  }
}

const routers: Frr[] = []

/** `root` is the directory of a release. Default: the installed FRR. */
export async function router(namespace: string, root = '/'): Promise<Frr> {
  const frr = await Frr.start(namespace, root)
  routers.push(frr)
  return frr
}

export async function tearDown(): Promise<void> {
  for (const frr of routers) await frr.stop()
  runner?.disconnect()
  for (const name of made.reverse()) ip('netns del', name)
}
