/** deploy/ping beside kube-proxy and the node agent's other features, for a client behind the router. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import type { Host } from '../../../src/lab/index.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  kubectl,
  metallbctl,
  node,
  plan,
  reach,
  router,
} from '../../framework/kubernetes/cluster.ts'
import { applyComponent } from '../../framework/kubernetes/installation.ts'
import { sh } from '../../framework/lab/commands.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { clientBehindRouter } from '../../framework/traffic/connections/index.ts'
import { urlOf } from '../../framework/traffic/url.ts'
import { until } from '../../framework/until.ts'
import { webServers } from '../../framework/workloads/index.ts'
import { DUAL_STACK_POOLS, dualStackService, isRoutedTo, NODES, startDualStackRouter } from '../shared/dual-stack.ts'

const CURL = { refused: 7, timeout: 28 }

const ownAddress = (address: string) => `
---
apiVersion: metallb.io/v1beta1
kind: IPAddressPool
metadata: { name: own, namespace: metallb-system }
spec: { addresses: [${address}/32] }
---
apiVersion: metallb.io/v1beta1
kind: L2Advertisement
metadata: { name: own, namespace: metallb-system }
spec: { ipAddressPools: [own] }
---
apiVersion: v1
kind: Service
metadata: { name: own, namespace: default, annotations: { metallb.io/address-pool: own } }
spec: { type: LoadBalancer, selector: { app: web }, ports: [{ port: 80, targetPort: 8080 }] }
`

describe('ping', () => {
  let frr: Frr
  let client: Host
  let addresses: string[]
  /** Those outside the nodes' subnet. */
  let routed: string[]

  const ping = async (address: string) => (await client.exec(['ping', '-c1', '-W1', address])).stdout
  const answers = async (address: string) => (await ping(address)).includes(`bytes from ${address}`)
  const curl = async (address: string, port: number) =>
    (await client.exec(['curl', '-g', '--connect-timeout', '5', `${urlOf(address)}:${port}`])).code

  /** How often one datagram to an unused port crosses the router, and what its sender is told. */
  async function sendDatagram(address: string): Promise<[number, string]> {
    await sh(
      router,
      "nft 'table inet seen { chain c { type filter hook forward priority 0; udp dport 81 counter; }; }'",
    )
    const { stderr } = await client.exec(['bash', '-c', `exec 3<>/dev/udp/${address}/81; echo >&3; read -t 2 <&3`])
    const [, count] = /packets (\d+)/.exec(await sh(router, 'nft list table inet seen; nft delete table inet seen'))!
    return [Number(count), stderr.split(': ').at(-1)!.trim()]
  }

  before(async () => {
    await emptyCluster()
    await apply(webServers('web'))
    await applyComponent('keep-connections', 'ping')
    frr = await startDualStackRouter()
    client = await clientBehindRouter(plan)
    await configure(
      DUAL_STACK_POOLS + dualStackService('lan', 'web', 'lan', 'Local') + dualStackService('bgp', 'web', 'bgp'),
    )
    await isRoutedTo(frr, 'bgp', NODES)
    routed = await addressesOf('bgp')
    addresses = [...(await addressesOf('lan')), ...routed]
    for (const address of addresses) await reach(address, client)
  })
  after(() => frr?.stop())

  test('each address answers, and refuses an unused port without a loop', async () => {
    for (const address of addresses) {
      await until(() => answers(address), `${address} to answer ping`)
      assert.equal(await curl(address, 81), CURL.refused, address)
    }
    for (const address of routed) assert.deepEqual(await sendDatagram(address), [1, 'Connection refused'], address)
  })

  test("a Service answers on a node's own address, and the node's kubelet stays reachable", async t => {
    t.after(() => kubectl('delete', '--namespace=default', 'service/own'))
    // Without the preference for the node that has it, the election gives this address to node2.
    const { address, mac } = node('node1')
    await configure(ownAddress(address))
    assert.deepEqual(await addressesOf('own'), [address])
    await reach(address, client)
    const { code, stdout } = await metallbctl('status', '--wait')
    assert.equal(code, 0, stdout)
    for (let round = 0; round < 5; round++) {
      await sh(router, `ip neigh flush to ${address}`)
      const kubelet = await client.exec(['curl', '-ks', '--max-time', '5', `https://${address}:10250/healthz`])
      assert.equal(kubelet.code, 0)
      assert.ok((await sh(router, `ip neigh show to ${address}`)).includes(mac))
    }
    assert.match((await metallbctl('explain', 'service', 'default/own')).stdout, /announced from node node1/)
  })

  test('nodes and Pods reach the Services', async () => {
    for (const address of addresses) {
      await reach(address, node('node1'))
      const wget = ['wget', '-qO-', urlOf(address)]
      assert.match(await kubectl('exec', '--namespace=default', 'daemonset/web', '--', 'busybox', ...wget), /node\d/)
    }
  })

  test('diagnose and status see no other host', async () => {
    for (const command of ['status --wait', 'diagnose service default/lan', 'diagnose service default/bgp']) {
      const { code, stdout } = await metallbctl(...command.split(' '))
      assert.equal(code, 0, stdout)
      assert.doesNotMatch(stdout, /another host/)
    }
  })

  test('the unassigned addresses of an aggregate are refused', async () => {
    const spec = { aggregationLength: 24, aggregationLengthV6: 120 }
    await kubectl('patch', 'bgpadvertisement/bgp', '--type=merge', `--patch=${JSON.stringify({ spec })}`)
    for (const address of ['203.0.113.77', '2001:db8:113::77'])
      await until(
        async () => /From (192|fd00:192|203|2001).* unreachable/i.test(await ping(address)),
        `a node to refuse ${address}`,
      )
  })

  test('a client outside the source ranges gets no answer, and no packet at all for a routed address', async () => {
    const spec = { loadBalancerSourceRanges: ['198.51.100.0/24', '2001:db8:c::/64'] }
    await kubectl('patch', '--namespace=default', 'service/lan', 'service/bgp', `--patch=${JSON.stringify({ spec })}`)
    for (const address of addresses) await until(async () => !(await answers(address)), `${address} to stop answering`)
    for (const address of routed) {
      await until(async () => !/from/i.test(await ping(address)), `${address} to fall silent`)
      assert.equal(await curl(address, 81), CURL.timeout, address)
    }
  })

  test('without the DaemonSet no rule stays, and a datagram loops', async () => {
    await kubectl('delete', 'daemonset/return-path', '--cascade=foreground')
    for (const name of NODES) assert.doesNotMatch(await sh(node(name), 'nft list tables'), /metallb/)
    const [crossings] = await sendDatagram('203.0.113.77')
    assert.ok(crossings > 1, `${crossings} crossings`)
  })
})
