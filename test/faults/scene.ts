/** A lab or a real cluster with Services of every kind, in which the faults of the catalogue are provoked. */
import { rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { Host, inside, type Lab, must, type Output, run, startLab, waitFor } from '../../src/lab/index.ts'
import { METALLBCTL, sh } from '../framework/lab/commands.ts'
import { birdConfig, prepareRouter } from '../framework/routers/bgp-router.ts'
import { Bird } from '../framework/routers/bird.ts'
import { serviceYaml, webPodsYaml } from '../framework/workloads/index.ts'
import { CONFIGURATION, FAR_CLIENT } from './configuration.ts'

/** What `metallbctl diagnose -o json` prints. */
export interface Diagnosis {
  readonly verdict: {
    readonly status: string
    readonly phase?: string
    readonly summary: string
    readonly fix?: string
    readonly candidates?: readonly { readonly cause: string }[]
    readonly outside?: readonly string[]
  }
  readonly phases: readonly { readonly phase: string; readonly status: string }[]
  readonly checks: readonly { readonly phase: string; readonly status: string; readonly summary: string }[]
}

/** Repairs what was broken. */
export type Undo = () => Promise<unknown>

/** As in the BFDProfile `slow`. */
const SLOW_BFD = { intervalMs: 1000, multiplier: 5 }

const PODS = ['web-1', 'web-2', 'web-3']

/** The Services that exist while nothing is broken. */
export const SERVICES = ['web', 'near', 'six', 'routed', 'routed-near'] as const

/** What the lab and a real cluster have in common. */
export type Site = Pick<Lab, 'plan' | 'dir' | 'kubeconfig' | 'netns' | 'kubectl' | 'owner' | 'close'>

export type LabScene = Scene<Lab>

export async function buildLabScene(name: string): Promise<LabScene> {
  const lab = await startLab({ name, notReadyAfterMs: 1000 })
  const scene = new Scene(lab)
  await scene.start(async () => {
    await lab.apply(CONFIGURATION + webPodsYaml(PODS))
    await scene.ready(...PODS)
  })
  return scene
}

export class Scene<S extends Site = Site> {
  readonly lab: S
  readonly router: Bird
  readonly #addresses = new Map<string, string>()
  /** The owners while nothing is broken, by Service. */
  readonly #owners = new Map<string, string>()

  constructor(lab: S) {
    this.lab = lab
    this.router = new Bird({ netns: lab.plan.router.netns, config: birdConfig(lab, SLOW_BFD) })
  }

  /** `populate` creates the configuration, the Services and their Pods. */
  async start(populate: () => Promise<void>): Promise<void> {
    try {
      await prepareRouter({ router: new Host(this.lab.plan.router) })
      await this.shell('router', `ip address replace ${FAR_CLIENT}/32 dev lo`)
      await this.router.start()
      await populate()
      for (const service of SERVICES) this.#addresses.set(service, await this.addressOf(service))
      for (const service of ['web', 'six']) this.#owners.set(service, await this.ownerOf(service))
    } catch (error) {
      await this.close()
      throw error
    }
  }

  async close(): Promise<void> {
    await this.router.stop()
    await this.lab.close()
  }

  get nodes(): string[] {
    return this.lab.plan.nodes.map(({ name }) => name)
  }

  async addressOf(service: string): Promise<string> {
    const known = this.#addresses.get(service)
    if (known !== undefined) return known
    const path = 'jsonpath={.status.loadBalancer.ingress[0].ip}'
    const read = async () => (await this.kubectl('get', 'service', service, '-o', path)).trim() || undefined
    return await waitFor(read, `an address of ${service}`)
  }

  /** The node that announces the Service by layer 2. Right after a repair, the address may not be back on it yet. */
  async ownerOf(service = 'web'): Promise<string> {
    const address = await this.addressOf(service)
    return await waitFor(async () => {
      const owner = await this.lab.owner(address)
      return owner === (this.#owners.get(service) ?? owner) && owner
    }, `the owner of ${address}`)
  }

  async othersThan(owner: string): Promise<string[]> {
    return this.nodes.filter(name => name !== owner)
  }

  async kubectl(...args: string[]): Promise<string> {
    const { code, stdout, stderr } = await this.lab.kubectl(args)
    if (code !== 0) throw new Error(`kubectl ${args.join(' ')}: ${stderr}`)
    return stdout
  }

  async ready(...pods: readonly string[]): Promise<void> {
    await this.kubectl('wait', '--for=condition=Ready', '--timeout=100s', ...pods.map(name => `pod/${name}`))
  }

  /** The command line of metallbctl for this lab. */
  command(...words: string[]): string[] {
    return [...METALLBCTL, ...words, '--kubeconfig', this.lab.kubeconfig]
  }

  async diagnose(words: readonly string[]): Promise<Diagnosis> {
    const { stdout, stderr } = await run(this.command('diagnose', ...words, '-o', 'json'))
    if (stderr !== '') throw new Error(stderr)
    return JSON.parse(stdout)
  }

  /** Runs a command on a machine. It may fail. */
  attempt(machine: string, ...command: string[]): Promise<Output> {
    return run([...inside(this.lab.netns(machine)), ...command])
  }

  shell(machine: string, script: string): Promise<string> {
    return sh({ netns: this.lab.netns(machine) }, script)
  }

  // ── what breaks something, and returns its repair ──

  /** Creates objects. */
  async create(yaml: string): Promise<Undo> {
    const file = join(this.lab.dir, `fault-${Math.random().toString(36).slice(2)}.yaml`)
    writeFileSync(file, yaml.replace(/---\s*$/, ''))
    await this.kubectl('apply', '-f', file)
    return async () => {
      await this.kubectl('delete', '--ignore-not-found', '--wait=false', '-f', file)
      rmSync(file)
    }
  }

  /** A Service of its own, and whatever objects it needs. */
  service(name: string, app = 'web', spec = '', more = ''): Promise<Undo> {
    return this.create(more + serviceYaml(name, app, spec))
  }

  /** Merges a change into an object. `repair` is the change that takes it back. */
  async patch(object: string, change: object, repair: object, ...flags: string[]): Promise<Undo> {
    const apply = (body: object) =>
      this.kubectl('patch', ...object.split(' '), '--type=merge', '-p', JSON.stringify(body), ...flags)
    await apply(change)
    return () => apply(repair)
  }

  /** Adds a table of nftables on a machine: `rules` are chains. */
  async nft(machine: string, family: string, rules: string): Promise<Undo> {
    const nft = [...inside(this.lab.netns(machine)), 'nft']
    await must([...nft, '-f', '-'], { input: `table ${family} fault {\n${rules}\n}\n` })
    return () => must([...nft, 'delete', 'table', family, 'fault'])
  }

  async sysctl(machine: string, name: string, value: number): Promise<Undo> {
    const sysctl = [...inside(this.lab.netns(machine)), 'sysctl']
    const before = (await must([...sysctl, '-n', name])).trim()
    await must([...sysctl, '-qw', `${name}=${value}`])
    return () => must([...sysctl, '-qw', `${name}=${before}`])
  }

  async exec(machine: string, broken: string, repaired: string): Promise<Undo> {
    await this.shell(machine, broken)
    return () => this.shell(machine, repaired)
  }

  /** Adds one rule of nftables to a machine. On the switch it sees the frames that are bridged. */
  filter(machine: string, hook: string, rule: string, priority = 0): Promise<Undo> {
    const chain = `chain ${hook} {\n type filter hook ${hook} priority ${priority}\n ${rule}\n }`
    return this.nft(machine, machine === 'switch' ? 'bridge' : 'inet', chain)
  }

  async onEveryNode(breakOne: (node: string) => Promise<Undo>): Promise<Undo> {
    return all(...(await Promise.all(this.nodes.map(breakOne))))
  }

  /** Gives the router another configuration. */
  async configureRouter(change: (config: string) => string): Promise<Undo> {
    const config = birdConfig(this.lab, SLOW_BFD)
    await this.router.configure(change(config))
    return () => this.router.configure(config)
  }
}

export function all(...undos: readonly Undo[]): Undo {
  return async () => {
    for (const undo of [...undos].reverse()) await undo()
  }
}
