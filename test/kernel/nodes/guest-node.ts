/**
 * Replaces a node of a running lab with a virtual machine, which runs the speaker and the node agent of the image.
 * The node's network namespace stays, but only bridges its two links to the machine. The rest of the lab runs at full
 * speed on the host.
 */
import { mkdtempSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { ip, type Lab, type NodePlan, type Plan, waitFor } from '../../../src/lab/index.ts'
import { sh, sysctl } from '../../framework/lab/commands.ts'
import { until } from '../../framework/until.ts'
import { buildInitramfs, entryPointOf } from './initramfs.ts'
import type { Platform } from './platforms.ts'
import { VirtualMachine } from './virtual-machine.ts'

const DAEMONS = [
  { name: 'return-path', capability: 'net_admin', probePort: 17474 },
  { name: 'speaker', capability: 'net_raw', probePort: 17472 },
] as const
type Daemon = (typeof DAEMONS)[number]

/** Other nodes probe these ports of kubelet and kube-proxy, by IPv4 and by IPv6, when this one is silent. */
const HEALTH_PORTS = [10250, 10256]
const MANAGEMENT_MAC = '02:ee:00:00:00:02'
/** The node's own address goes to the virtual machine. A bridge would not pass on frames for that of its port. */
const BRIDGE_PORT_MAC = '02:ee:00:00:00:01'
/** The kernel runs this script in place of modprobe. */
const RECORD_MODULE_REQUESTS = [
  `printf '%s\\n' '#!/bin/dash' 'echo "$*" >>/run/modules' 'exec /sbin/modprobe "$@"' >/run/modprobe`,
  'chmod +x /run/modprobe',
  'sysctl -qw kernel.modprobe=/run/modprobe',
]

export class GuestNode {
  readonly #lab: Lab
  readonly #node: NodePlan
  readonly #platform: Platform
  readonly #dir = mkdtempSync(join(tmpdir(), 'guest-node-'))
  #machine: VirtualMachine | undefined

  constructor(lab: Lab, node: NodePlan, platform: Platform) {
    this.#lab = lab
    this.#node = node
    this.#platform = platform
  }

  /** Resolves when both daemons are ready. They get the flags of the lab's daemons, which they replace. */
  async start(): Promise<void> {
    const entryPoint = await entryPointOf(this.#platform)
    const starts: string[] = []
    for (const daemon of DAEMONS) starts.push(startCommand(daemon, [...entryPoint, ...(await this.#stop(daemon))]))
    await this.#boot()
    await this.sh(...networkCommands(this.#node, this.#lab.plan))
    await this.sh('touch /run/healthz', ...HEALTH_PORTS.map(port => `httpd -p ${port} -h /run`))
    await this.sh(...RECORD_MODULE_REQUESTS, ...starts)
    for (const { name, probePort } of DAEMONS) {
      // Each query takes processor time from the daemon that starts.
      const query = `sleep 1; wget -qO- 127.0.0.1:${probePort}/readyz || true`
      await until(async () => (await this.sh(query)) === 'ok', `${name} in QEMU to be ready`).catch(async error => {
        throw new Error(`${error.message}\n${await this.logs()}`)
      })
    }
  }

  sh(...commands: readonly string[]): Promise<string> {
    if (this.#machine === undefined) throw new Error('the virtual machine has not started')
    return this.#machine.sh(...commands)
  }

  /** The last lines of both daemons. */
  logs(): Promise<string> {
    return this.sh('tail -n 30 /run/*.log')
  }

  /** The names of the events that the speaker has logged. The console is too slow for its whole log. */
  speakerEvents(): Promise<string> {
    return this.sh(`grep -o '"event":"[^"]*"' /run/speaker.log`)
  }

  /** The arguments with which the kernel has run modprobe since the daemons were started. */
  moduleRequests(): Promise<string> {
    return this.sh('sort -u /run/modules')
  }

  close(): void {
    this.#machine?.powerOff()
    rmSync(this.#dir, { recursive: true })
  }

  /** Stops the lab's process of a daemon, and returns its arguments from the daemon's name on. */
  async #stop({ name }: Daemon): Promise<string[]> {
    const pid = () => this.#lab.pid(`${name}-${this.#node.name}`)
    const words = readFileSync(`/proc/${pid()}/cmdline`, 'utf8').split('\0')
    process.kill(pid()!)
    await waitFor(() => pid() === undefined, `${name} to end`)
    return words.slice(words.indexOf(name), -1)
  }

  async #boot(): Promise<void> {
    const { netns, mac } = this.#node
    const initramfs = await buildInitramfs(this.#platform, this.#dir, this.#lab.dir)
    // The namespace must neither answer for the node nor apply its kube-proxy's rules to the bridged frames.
    await sysctl(this.#node, 'net.ipv6.conf.all.disable_ipv6=1', 'net.ipv6.conf.default.disable_ipv6=1')
    await sh(this.#node, 'sysctl -qew net.bridge.bridge-nf-call-iptables=0 net.bridge.bridge-nf-call-ip6tables=0')
    await ip(netns, [`link set eth0 address ${BRIDGE_PORT_MAC}`, ...bridgeToTap('eth0'), ...bridgeToTap('mgmt0')])
    await ip(this.#lab.plan.control, ['neigh flush all'])
    const links = [
      { tap: 'tap-eth0', mac },
      { tap: 'tap-mgmt0', mac: MANAGEMENT_MAC },
    ]
    this.#machine = new VirtualMachine(this.#platform, { initramfs, netns, links })
    await this.#machine.booted()
  }
}

function bridgeToTap(link: string): string[] {
  return [
    `addr flush dev ${link}`,
    `link add br-${link} up type bridge mcast_snooping 0`,
    `tuntap add tap-${link} mode tap`,
    `link set ${link} master br-${link}`,
    `link set tap-${link} master br-${link} up`,
  ]
}

function networkCommands(node: NodePlan, { nodes, router }: Plan): string[] {
  const others = nodes.filter(other => other !== node)
  return [
    'sysctl -qw net.ipv4.ip_forward=1 net.ipv6.conf.all.forwarding=1',
    'sysctl -qw net.ipv4.conf.all.send_redirects=0 net.ipv4.conf.eth0.send_redirects=0',
    ...['lo', 'eth0', 'eth1'].map(link => `ip link set ${link} up`),
    `ip addr add ${node.address}/24 dev eth0`,
    `ip addr add ${node.address6}/64 dev eth0 nodad`,
    `ip addr add ${node.mgmt}/24 dev eth1`,
    `ip route add default via ${router.address}`,
    `ip route add default via ${router.address6}`,
    ...others.map(other => `ip route add ${other.podCidr} via ${other.address}`),
    ...others.map(other => `ip route add ${other.podCidr6} via ${other.address6}`),
  ]
}

/** The daemon has the capability of its Pod, and the one that `chroot` needs to enter the image. */
function startCommand({ name, capability }: Daemon, argv: readonly string[]): string {
  const confined = `setpriv --bounding-set=-all,+${capability},+sys_chroot chroot /image`
  return `(${confined} ${argv.join(' ')} >/run/${name}.log 2>&1 &)`
}
