/** High availability on a node with another kernel or processor. node1 is that node, and the Pods are on the others. */
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { ip, type Lab, startLab } from '../../../src/lab/index.ts'
import { sh } from '../../framework/lab/commands.ts'
import { noneBreaks, OpenConnections } from '../../framework/traffic/connections/index.ts'
import { urlOf } from '../../framework/traffic/url.ts'
import { until } from '../../framework/until.ts'
import { podYaml, poolYaml, resourceYaml, serviceYaml } from '../../framework/workloads/index.ts'
import { GuestNode } from './guest-node.ts'
import { buildImage } from './initramfs.ts'
import type { Platform } from './platforms.ts'

const IPV4 = '192.168.10.200'
const IPV6 = 'fd00:192:168:10::200'
const ADDRESSES = [IPV4, IPV6]
const FAMILIES = ['ip', 'ip6'] as const
const AVOID_DEAD_NODES = '--avoid-dead-nodes-port=7949'

const OBJECTS = [
  poolYaml('lan', [`${IPV4}/32`, `${IPV6}/128`]),
  podYaml('chosen', 'web', 'node3'),
  podYaml('other', 'web', 'node2'),
  serviceYaml('web', 'web', 'ipFamilyPolicy: RequireDualStack'),
].join('')

export function testGuestNode(name: string, platform: Platform): void {
  test(name, async t => {
    await buildImage(platform)
    const lab = await startLab({
      name: `guest-${platform.architecture}`,
      speakerFlags: ['--keep-connections-port=7948', AVOID_DEAD_NODES],
      notReadyAfterMs: 600_000, // Kubernetes must not be the one that removes the dead node's Pod
    })
    const guest = new GuestNode(lab, lab.plan.nodes[0]!, platform)
    t.after(async () => {
      guest.close()
      await lab.close()
    })
    await lab.apply(OBJECTS)
    await lab.keepConnections.start([AVOID_DEAD_NODES, '--return-path=true'])
    await guest.start()
    await playKubeProxy(lab, guest)

    const step = (name: string, check: (t: TestContext) => Promise<void>) =>
      t.test(name, async t => {
        await check(t).catch(async error => {
          throw new Error(`${error.message}\n${await guest.logs()}`, { cause: error })
        })
      })

    await step('the node has that kernel and page size', async () => {
      const { release, pageKiB } = platform.expected
      assert.match(await guest.sh('uname -rm'), release)
      assert.match(await guest.sh('grep -m1 KernelPageSize /proc/self/smaps'), new RegExp(` ${pageKiB} kB`))
    })

    await step('the search for the interfaces of CNIs does not make the kernel run modprobe', async () => {
      const requests = await guest.moduleRequests()
      assert.match(requests, /nft-expr-/) // the rules need these modules, so the recording works
      assert.doesNotMatch(requests, /netdev-/)
    })

    await step('it answers ARP and NDP, and a client gets its pages', async () => {
      await moveTo(lab, guest, 'node1')
      await pagesComeFrom(lab, 'node3')
    })

    await step('its connections survive a move to another node', async t => {
      const open = await openConnections(t, lab)
      await knowsOwner('node2', family => lab.keepConnections.firstHops('node2', family))
      await moveTo(lab, guest, 'node2')
      await noneBreaks(open)
    })

    await step("another node's connections survive a move to it", async t => {
      const open = await openConnections(t, lab)
      await knowsOwner('node1', family => guest.sh(`nft list map ${family} metallb-keep-connections first_hop_by_name`))
      await moveTo(lab, guest, 'node1')
      await noneBreaks(open)
    })

    await step('it avoids a dead node, whose Pod kube-proxy still chooses', async () => {
      await pagesComeFrom(lab, 'node3')
      await lab.kill('node3')
      await pagesComeFrom(lab, 'node2')
    })
  })
}

/** These rules always choose the Pod on node3, so only the node agent can send a client to the one on node2. */
async function playKubeProxy(lab: Lab, guest: GuestNode): Promise<void> {
  const pod = lab.pod('chosen')
  const [address6] = /fd00:[^/]+/.exec(await sh(pod, 'ip -6 address show dev eth0'))!
  await guest.sh(
    `iptables-legacy -t nat -A PREROUTING -d ${IPV4} -p tcp --dport 80 -j DNAT --to ${pod.address}:8080`,
    `iptables-legacy -t nat -A POSTROUTING -d ${pod.address} -j MASQUERADE`,
    `ip6tables-legacy -t nat -A PREROUTING -d ${IPV6} -p tcp --dport 80 -j DNAT --to [${address6}]:8080`,
    `ip6tables-legacy -t nat -A POSTROUTING -d ${address6} -j MASQUERADE`,
  )
}

async function moveTo(lab: Lab, guest: GuestNode, node: 'node1' | 'node2'): Promise<void> {
  const selector = `nodeSelectors: [{ matchLabels: { kubernetes.io/hostname: ${node} } }]`
  await ip(lab.client.netns, ['neigh flush dev eth0 nud permanent'])
  await lab.apply(resourceYaml('L2Advertisement', 'lan', selector))
  const hasMoved = async () =>
    isAnnouncing(await guest.speakerEvents()) === (node === 'node1') &&
    isAnnouncing(lab.logs('speaker-node2')) === (node === 'node2')
  await until(hasMoved, `only ${node} to announce`)
  for (const address of ADDRESSES)
    await until(async () => (await lab.owner(address)) === node, `${node} to answer for ${address}`)
  // The former node answers until it has heard the new one, and the emulated one lags by seconds. In IPv6 a late answer
  // overrides an earlier one. So the client is held on the new node until the next move: otherwise it could open its
  // connections through the former node, or keep them there without any help.
  const hold = (address: string) => `neigh replace ${address} lladdr ${lab.node(node).mac} dev eth0 nud permanent`
  await ip(lab.client.netns, ADDRESSES.map(hold))
}

function isAnnouncing(log: string): boolean {
  return log.lastIndexOf('serviceAnnounced') > log.lastIndexOf('serviceWithdrawn')
}

async function openConnections(t: TestContext, lab: Lab): Promise<OpenConnections> {
  const open = await OpenConnections.open(lab.client, ADDRESSES, 10)
  t.after(() => open.close())
  return open
}

/** Waits until a node knows where it must pass the packets of the open connections. */
async function knowsOwner(node: string, firstHops: (family: 'ip' | 'ip6') => Promise<string>): Promise<void> {
  for (const family of FAMILIES)
    await until(
      async () => (await firstHops(family)).includes('elements'),
      `${node} to hear from the owner (${family})`,
    )
}

async function pagesComeFrom(lab: Lab, node: string): Promise<void> {
  for (const url of ADDRESSES.map(urlOf)) {
    const page = async () => (await lab.client.exec(['curl', '-gm2', '--noproxy', '*', url])).stdout
    await until(async () => (await page()).includes(node), `a page of ${url} from ${node}`)
  }
}
