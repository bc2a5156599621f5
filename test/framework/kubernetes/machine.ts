/** A node as a machine: its processes and its boot. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { run, waitFor } from '../../../src/lab/index.ts'
import { until } from '../until.ts'
import { dir, plan } from './cluster.ts'
import { pidsOf, removeCgroup } from './setup/cgroups.ts'
import { Node, startAgain } from './setup/node.ts'

/** Ours and upstream's. */
export const SPEAKER = /(^\/|metallb\.js )speaker /
export const CONTROLLER_MANAGER = /^kube-controller-manager /
/** All processes but those that hold the node's namespaces. */
export const ALL_PROCESSES = /^(?!unshare |nsenter |bash -ec hostname |sleep infinity )./

/**
 * Removes the links of Pods, and what the container runtime keeps in memory file systems. The record of Pod addresses
 * stays, as it does in /var/lib/cni. Otherwise chance would decide whose outdated endpoints lead to a new Pod.
 */
const REMOVE_SANDBOXES = `
for link in $(ls /sys/class/net/cni0/brif); do ip link delete "$link" || true; done
grep -oE ' /run/(containerd|netns)/[^ ]+' /proc/mounts | sort -r | xargs -r umount -l
rm -rf /run/containerd /run/netns/cni-*`

export class Machine extends Node {
  readonly name: string = this.plan.name

  async find(commandLine: RegExp): Promise<string[]> {
    return (await pidsOf(this.plan.netns)).filter(pid => commandLine.test(commandLineOf(pid)))
  }

  /** Returns how many processes matched, those of Pods included. */
  async signal(commandLine: RegExp, signal: NodeJS.Signals): Promise<number> {
    const pids = await this.find(commandLine)
    if (pids.length > 0) await run(['bash', '-c', `kill -${signal} ${pids.join(' ')}`]) // some may have ended
    return pids.length
  }

  async kill(commandLine: RegExp): Promise<void> {
    await waitFor(async () => (await this.signal(commandLine, 'SIGKILL')) === 0, `processes of ${this.name} to end`)
  }

  /** Ends the daemons and the Pods. The kernel keeps its link and its rules. */
  async stopKubernetes(): Promise<void> {
    await this.kill(ALL_PROCESSES)
    await this.must(['sh', '-ec', REMOVE_SANDBOXES])
    await removeCgroup(`${this.plan.netns}/kubepods`) // a starting kubelet would wait 3 s for each empty group
  }

  /** Starts those that do not run, as systemd would. */
  async startDaemons(): Promise<void> {
    await this.startRuntimeAndControlPlane()
    await this.startMissing('kube-proxy', 'kubelet')
  }

  /** The later daemons would exit without the earlier ones. */
  async startRuntimeAndControlPlane(): Promise<void> {
    const isApiReady = `kubectl --kubeconfig=${this.dir}/node.kubeconfig --request-timeout=5s get --raw=/readyz`
    const check = this.has('kube-apiserver') ? `ctr version; ${isApiReady}` : 'ctr version'
    await until(async () => {
      await this.startMissing('containerd', 'etcd', 'kube-apiserver')
      return this.must(['sh', '-ec', check]).catch(() => undefined)
    }, `containerd and the API server to answer on ${this.name}`)
    await this.startMissing('kube-controller-manager', 'kube-scheduler')
  }

  async startMissing(...programs: string[]): Promise<void> {
    const running = (await pidsOf(this.plan.netns)).map(pid => commandLineOf(pid).split(' ')[0])
    for (const program of programs) if (this.has(program) && !running.includes(program)) startAgain(this.dir, program)
  }

  /** Restarts kube-proxy with its health port on this address. */
  bindProxyHealth(address: string): Promise<void> {
    return this.configureProxy({ healthzBindAddress: `${address}:10256` })
  }

  /** Restarts kube-proxy with these fields of its configuration changed. */
  async configureProxy(fields: object): Promise<void> {
    const file = join(this.dir, 'kube-proxy.json')
    const config = JSON.parse(readFileSync(file, 'utf8'))
    writeFileSync(file, JSON.stringify({ ...config, ...fields }))
    await this.kill(/^kube-proxy /)
    await this.startDaemons()
  }
}

export const MACHINES: readonly Machine[] = plan.nodes.map(node => new Machine(node, join(dir, node.name)))

export function machine(name: string): Machine {
  return MACHINES.find(candidate => candidate.name === name)!
}

/** Sends a signal to the node's processes whose command line matches. There must be one. */
export async function signalOn(name: string, commandLine: RegExp, signal: NodeJS.Signals): Promise<void> {
  const count = await machine(name).signal(commandLine, signal)
  if (count === 0) throw new Error(`no process on ${name} matches ${commandLine}`)
}

export function onAllMachines(action: (machine: Machine) => Promise<unknown>): Promise<unknown> {
  return Promise.all(MACHINES.map(action))
}

function commandLineOf(pid: string): string {
  try {
    return readFileSync(`/proc/${pid}/cmdline`, 'utf8').replaceAll('\0', ' ')
  } catch {
    return '' // the process has ended
  }
}
