/**
 * BGP options beyond upstream's, and the commands and objects that show the state of sessions, with FRR as the router.
 */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { kubectl, metallbctlOnNode } from '../../framework/lab/commands.ts'
import { podsReady, whyNoLab } from '../../framework/lab/harness.ts'
import { BFD_MS, BGP_GUIDE, frrConfig, prepareRouter, whyNoFrr } from '../../framework/routers/bgp-router.ts'
import { Frr } from '../../framework/routers/frr.ts'
import { podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? whyNoFrr() ?? false
const PREFIX = '203.0.113.0/32'
const NAMESPACE = ['-n', 'metallb-system']
/** The annotation in docs/guide/bgp.md. */
const OVERRIDES =
  '[{"nodeSelectors": [{"matchLabels": {"kubernetes.io/hostname": "node3"}}], "myASN": 64777, "routerID": "10.9.9.9"}]'

interface KernelRoute {
  readonly nexthops: readonly { readonly ip: string; readonly weight?: number; readonly active?: boolean }[]
}

describe('BGP options and state', { skip }, () => {
  let lab: Lab
  let frr: Frr
  /** The weight of each node in the router's kernel route. */
  const weights = async () => {
    const routes = await frr.json<Record<string, KernelRoute[]>>('show ip route bgp')
    const hops = routes[PREFIX]?.[0]?.nexthops ?? []
    const nodeOf = (ip: string) => lab.plan.nodes.find(({ address }) => address === ip)?.name
    return Object.fromEntries(hops.filter(({ active }) => active).map(({ ip, weight }) => [nodeOf(ip), weight ?? 1]))
  }
  const show = (...args: string[]) => metallbctlOnNode(lab, ['show', 'bgp', ...args])

  before(async () => {
    lab = await startLab({ name: 'bgpfeat', notReadyAfterMs: 1000 })
    await prepareRouter(lab)
    const { address } = lab.node(3)
    const config = frrConfig(lab).replace(`neighbor ${address} remote-as 64512`, `neighbor ${address} remote-as 64777`)
    frr = new Frr({ netns: lab.router.netns, config, forwards: true })
    await frr.start()
    const pods = [podYaml('one', 'web', 'node1'), podYaml('two', 'web', 'node1'), podYaml('three', 'web', 'node2')]
    await lab.apply(BGP_GUIDE + pods.join('') + serviceYaml('web', 'web', 'externalTrafficPolicy: Local'))
    await kubectl(lab, 'annotate', 'bgppeer', 'tor', ...NAMESPACE, `metallb.io/node-overrides=${OVERRIDES}`)
    await kubectl(lab, 'annotate', 'bgpadvertisement', 'bgp', ...NAMESPACE, 'metallb.io/link-bandwidth=100')
    await podsReady(lab, ['one', 'two', 'three'])
  })
  after(async () => {
    await frr?.stop()
    await lab?.close()
  })

  test('with add-path the router gets one path for each endpoint of a node, without it one for each node', async () => {
    const copies = async () => {
      const paths = (await frr.table('ipv4'))[PREFIX] ?? []
      return lab.plan.nodes.map(node => paths.filter(({ peerId }) => peerId === node.address).length).join()
    }
    await waitFor(async () => (await copies()) === '1,1,0', 'one path for each node with endpoints', 30_000)
    await kubectl(lab, 'annotate', 'bgppeer', 'tor', ...NAMESPACE, 'metallb.io/add-path=4')
    await waitFor(async () => (await copies()) === '2,1,0', 'one path for each endpoint', 30_000)
    const shown = async () => (await show('neighbor', '192.168.10.1', '--node', 'node1')).text
    const agreed = /Add-path: up to 4 copies of a path in ipv4/
    // This can take long because BFD may have ended the session.
    await waitFor(async () => agreed.test(await shown()), 'the negotiated option in the output', 30_000)
    await kubectl(lab, 'annotate', 'bgppeer', 'tor', ...NAMESPACE, 'metallb.io/add-path-')
    await waitFor(async () => (await copies()) === '1,1,0', 'one path for each node again', 30_000)
  })

  test('with link-bandwidth the router weights nodes by their number of endpoints', async () => {
    const ratio = async () => {
      const { node1 = 0, node2 = 1 } = await weights()
      return node1 / node2
    }
    await waitFor(async () => Math.abs((await ratio()) - 2) < 0.1, 'twice the weight for two endpoints', 30_000)
    await kubectl(lab, 'delete', 'pod', 'two', '--wait=false')
    await waitFor(async () => Math.abs((await ratio()) - 1) < 0.1, 'equal weights for one endpoint each', 30_000)
  })

  test('the router stops using a drained node, which still announces; a cordoned node stays in use', async () => {
    const used = async () =>
      Object.keys(await weights())
        .sort()
        .join()
    // BFD may end a session on a busy machine: each state is waited for.
    await waitFor(async () => (await used()) === 'node1,node2', 'the router to use both nodes', 30_000)
    await kubectl(lab, 'cordon', 'node1')
    await kubectl(lab, 'label', 'node', 'node2', 'metallb.io/drain=')
    const drained = async () =>
      (await frr.ask(`show bgp ipv4 unicast ${PREFIX}`)).includes('graceful-shutdown') &&
      (await frr.table('ipv4'))[PREFIX]?.length === 2 &&
      (await used()) === 'node1'
    await waitFor(drained, 'two paths, one of them marked graceful-shutdown and unused', 30_000)
    await kubectl(lab, 'label', 'node', 'node2', 'metallb.io/drain-')
    await waitFor(async () => (await used()) === 'node1,node2', 'the router to use both nodes again', 30_000)
  })

  test('asPathPrepend lengthens the AS path at the router, and wins over the annotation', async () => {
    const pathBecomes = (path: string) =>
      waitFor(async () => (await frr.table('ipv4'))[PREFIX]?.every(one => one.path === path), `the AS path ${path}`)
    await kubectl(lab, 'annotate', 'bgpadvertisement', 'bgp', ...NAMESPACE, 'metallb.io/as-path-prepend=1')
    await pathBecomes('64512 64512')
    await kubectl(
      lab,
      'patch',
      'bgpadvertisement',
      'bgp',
      ...NAMESPACE,
      '--type=merge',
      '-p={"spec":{"asPathPrepend":2}}',
    )
    await pathBecomes('64512 64512 64512')
  })

  test('a node with its own AS number has a session, and running-config shows the number', async () => {
    const established = async () => (await show('summary')).text.match(/192\.168\.10\.1 .* \d\d:\d\d:\d\d /g)?.length
    await waitFor(async () => (await established()) === 3, 'three sessions', 30_000)
    const { text } = await show('running-config', '--node', 'node3')
    for (const line of ['router bgp 64777', ' bgp router-id 10.9.9.9', ' neighbor 192.168.10.1 password <retracted>'])
      assert.ok(text.split('\n').includes(line), `${line}\nin\n${text}`)
    assert.doesNotMatch((await show('running-config', '-o', 'json')).text, /secret/)
    assert.match((await show('running-config', '--node', 'node1')).text, /router bgp 64512\n/)
  })

  test('show bgp bfd lists the BFD sessions, and unknown nodes and namespaces are errors', async () => {
    const up = async () => (await show('bfd')).text.match(/Status: up/g)?.length
    await waitFor(async () => (await up()) === 3, 'three BFD sessions')
    assert.match((await show('bfd', '--node', 'node1')).text, new RegExp(`Detection timeout: ${3 * BFD_MS}ms`))
    assert.match(
      (await show('summary', '--node', 'node9')).text,
      /no speaker pod in namespace metallb-system on node node9/,
    )
    const elsewhere = await show('summary', '--namespace', 'nowhere')
    assert.match(elsewhere.text, /no speaker pod in namespace nowhere/)
    assert.equal(elsewhere.code, 1)
  })

  test("the speaker's state endpoint requires a token", async () => {
    const url = `https://${lab.node(2).address}:9120/debug/v1/state`
    const ask = (...args: string[]) =>
      lab.node(1).exec(['curl', '-sk', '-o', '/dev/null', '-w', '%{http_code}', ...args, url])
    assert.equal((await ask()).stdout, '401')
    assert.equal((await ask('-H', 'Authorization: Bearer nonsense')).stdout, '401')
  })

  test('kubectl shows BGPSessionStates in the columns of frr-k8s', async () => {
    const table = async () => kubectl(lab, 'get', 'bgpsessionstates', ...NAMESPACE)
    const row = (n: number) => new RegExp(`^node${n}-\\S+ +node${n} +192\\.168\\.10\\.1 +Established +Up *$`, 'm')
    await waitFor(async () => {
      const text = await table()
      return [1, 2, 3].every(n => row(n).test(text))
    }, 'an established session in each row')
    assert.match(await table(), /^NAME +NODE +PEER +VRF +BGP +BFD *$/m)
    await kubectl(lab, 'delete', 'bgppeer', 'tor', ...NAMESPACE)
    await waitFor(async () => !(await table()).includes('node1'), 'the states to be deleted with the peer')
  })
})
