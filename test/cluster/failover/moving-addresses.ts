/** Addresses that node3 owns with high availability, and what their clients see when they change nodes. */
import type { TestContext } from 'node:test'
import { waitFor } from '../../../src/lab/index.ts'
import { configure, emptyCluster, kubectl, node, router } from '../../framework/kubernetes/cluster.ts'
import { applyComponent, untilConnectionsAreKept } from '../../framework/kubernetes/installation.ts'
import { machine } from '../../framework/kubernetes/machine.ts'
import { ArpAnswers } from '../../framework/traffic/arp-answers.ts'
import { hold } from '../../framework/traffic/connections/hold.ts'
import { echoServers, layer2Yaml, serviceYaml } from '../../framework/workloads/index.ts'

export const FLAPS = Number(process.env.FLAPS ?? 2)
export const OWNER = 'node3'
export const SUCCESSORS = ['node1', 'node2']
export const TABLE = 'metallb-keep-connections'
export const AGENT = /metallb\.js return-path/

interface Target {
  readonly name: string
  readonly ipv4: string
  readonly ipv6: string
}

const targetOf = (host: number) => ({
  name: `echo-${host}`,
  ipv4: `192.168.10.${host}`,
  ipv6: `fd00:192:168:10::${host}`,
})

/** An agent remembers the claims of other nodes for minutes. So each event gets addresses that nobody has claimed. */
const unused: Target[] = []
/** The election gives the owner this address. It waits out a flap, and so must never move. */
export const UDP = '192.168.10.201'

function tcpService({ name, ipv4, ipv6 }: Target): string {
  const annotations = { 'metallb.io/loadBalancerIPs': `${ipv4},${ipv6}`, 'metallb.io/preferred-node': OWNER }
  return serviceYaml(name, 'echo', 'ipFamilyPolicy: RequireDualStack', `annotations: ${JSON.stringify(annotations)}`)
}

const UDP_SERVICE = `
apiVersion: v1
kind: Service
metadata: { name: udp, annotations: { metallb.io/loadBalancerIPs: ${UDP} } }
spec: { type: LoadBalancer, selector: { app: echo }, ports: [{ port: 5000, protocol: UDP }] }`

/** Connections to both addresses of a Service. */
class Connections {
  readonly #all: ReturnType<typeof hold>[] = []
  readonly #target: Target

  constructor(t: TestContext, target: Target) {
    this.#target = target
    t.after(() => this.close())
  }

  async open(): Promise<void> {
    const { ipv4, ipv6 } = this.#target
    const added = [ipv4, ipv6].flatMap(address => Array.from({ length: 5 }, () => hold(address, 50)))
    this.#all.push(...added)
    await waitFor(() => added.every(({ state }) => state.confirmedAt > 0 || state.error), 'the first echoes')
  }

  /** Waits for a new echo on each connection, and returns the errors of those that have ended. */
  async errors(): Promise<string[]> {
    const since = Date.now()
    await waitFor(() => this.#all.every(({ state }) => state.confirmedAt > since || state.error), 'an echo on each')
    return this.#all.flatMap(({ state }) => (state.error ? `${state.address} ${state.error}` : []))
  }

  close(): void {
    for (const { socket } of this.#all) socket.destroy()
  }
}

/** Creates a Service for each of so many events. */
export async function install(events: number): Promise<void> {
  unused.push(...Array.from({ length: events + 1 }, (_, i) => targetOf(100 + i)))
  await emptyCluster()
  // With a CPU request, as the installer gives it. The nodes share a machine, and load is not the subject here.
  await applyComponent('high-availability', 'speaker-priority')
  const pool = layer2Yaml('lan', ['192.168.10.100-192.168.10.201', 'fd00:192:168:10::100/120'])
  await configure(pool + echoServers('echo', { 'kubernetes.io/hostname': 'node1' }))
  await configure(unused.map(tcpService).join('') + UDP_SERVICE)
  await kubectl('rollout', 'status', '--namespace=default', 'daemonset/echo')
  await untilConnectionsAreKept()
  // kube-proxy refuses connections until it has written the rules, which it does last for this Service.
  const { ipv4, ipv6 } = unused.pop()!
  for (const address of [ipv4, ipv6]) await waitFor(() => echoes(address), `${address} to echo`)
}

async function echoes(address: string): Promise<boolean> {
  const { socket, state } = hold(address, 50)
  await waitFor(() => state.confirmedAt > 0 || state.error, 'the first echo').finally(() => socket.destroy())
  return state.confirmedAt > 0
}

/** The next Service is watched by ARP, and has connections through the owner. */
export async function begin(t: TestContext) {
  const target = unused.pop()!
  const arp = await ArpAnswers.start(router, [target.ipv4, UDP, node(OWNER).address])
  t.after(() => arp.stop())
  const isAt = (name: string) => arp.isAnsweredOnlyBy(target.ipv4, node(name).mac)
  await waitFor(() => isAt(OWNER), `${OWNER} to answer`)
  const connections = new Connections(t, target)
  await connections.open()
  return { target, arp, connections, isAt }
}

/** The other agents need a moment to hear of the first connection to an address. */
export async function beginWithClaims(t: TestContext) {
  const watched = await begin(t)
  const addresses = { ip: watched.target.ipv4, ip6: watched.target.ipv6 }
  for (const name of SUCCESSORS)
    for (const [family, address] of Object.entries(addresses)) {
      const firstHops = () => machine(name).must(['nft', `list map ${family} ${TABLE} first_hop_by_name`])
      await waitFor(async () => (await firstHops()).includes(address), `${name} to hear of ${address}`)
    }
  return watched
}

export type Watched = Awaited<ReturnType<typeof begin>>
