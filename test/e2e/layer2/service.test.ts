/** Services of type LoadBalancer with layer 2: allocation, announcement, failures and restarts. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { ipAddressPools } from '../../../src/api/index.ts'
import { type ServiceResource, services } from '../../../src/api/kubernetes/index.ts'
import { type Host, type Lab, measureFailover, startLab, waitFor } from '../../../src/lab/index.ts'
import { metricsOf } from '../../framework/lab/commands.ts'
import {
  addressOf,
  answers,
  arp,
  isAnswered,
  isAnsweredAlone,
  podsReady,
  waitForOwner,
  waitForSuccessor,
  whyNoLab,
} from '../../framework/lab/harness.ts'
import { capture } from '../../framework/traffic/capture.ts'
import { layer2Yaml, podYaml, serviceYaml, webPodsYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? false
const PODS = ['web-1', 'web-2', 'web-3']

const POOL = layer2Yaml('lan', '192.168.10.200-192.168.10.219')

const BAD_POOL = {
  apiVersion: 'metallb.io/v1beta1',
  kind: 'IPAddressPool',
  metadata: { name: 'bad', namespace: 'metallb-system' },
  spec: { addresses: ['192.168.10.300/24'] },
}

const OLD_PEER = `
apiVersion: metallb.io/v1beta1
kind: BGPPeer
metadata: { name: older, namespace: metallb-system }
spec:
  { myASN: 64512, peerASN: 64513, peerAddress: 192.168.10.1,
    nodeSelectors: [{ matchExpressions: [{ key: rack, operator: In, values: ['1'] }] }] }
---`

describe('Services of type LoadBalancer', { skip }, () => {
  let lab: Lab
  let address: string

  before(async () => {
    lab = await startLab({ name: 'svctest', notReadyAfterMs: 1000 })
    await apply(lab, POOL + webPodsYaml(PODS) + serviceYaml('web', 'web'))
    await podsReady(lab, PODS)
    address = await addressOf(lab, 'web')
  })
  after(() => lab?.close())

  test('a Service gets the first address of the pool, with annotation, pool status and event', async () => {
    assert.equal(address, '192.168.10.200')
    const { metadata } = await serviceOf(lab, 'web')
    assert.equal(metadata.annotations?.['metallb.io/ip-allocated-from-pool'], 'lan')
    await waitFor(async () => (await poolUsage(lab)) === '1/19', 'the pool to count it')
    const { stdout } = await lab.kubectl(['describe', 'service', 'web'])
    assert.match(stdout, /IPAllocated .* Assigned IP \["192\.168\.10\.200"\]/)
  })

  test('a client reaches every back end through the address', async () => {
    await waitForOwner(lab, address)
    const seen = await answers(lab.client, `http://${address}/`, 60)
    assert.deepEqual([...new Set(seen.map(({ pod }) => pod))].sort(), PODS)
  })

  test("ARP packets for the address have the owner's MAC only", async () => {
    const owner = await waitForOwner(lab, address)
    const captured = await captureClaims(lab, lab.client, address)
    for (let i = 0; i < 5; i++) assert.deepEqual(await arpReplies(lab, address), [lab.node(owner).mac])
    await forgetNeighbours(lab.client)
    await answers(lab.client, `http://${address}/`, 5)
    const claims = await captured.stop()
    assert.ok(claims.length >= 6, `captured ${claims.length} packets`)
    assert.deepEqual([...new Set(claims)], [lab.node(owner).mac])
  })

  test('ServiceL2Status names the owner', async () => {
    const owner = await waitForOwner(lab, address)
    const args = ['get', 'servicel2statuses', '-A', '-o', 'jsonpath={.items[*].status.node}']
    await waitFor(async () => (await lab.kubectl(args)).stdout === owner, `a ServiceL2Status that names ${owner} alone`)
  })

  test('another node takes over when the owner fails, and the owner takes back after its restart', async () => {
    const owner = await waitForOwner(lab, address)
    const failover = await measureFailover(lab, address)
    assert.equal(failover.before, owner)
    assert.notEqual(failover.after, owner)
    await lab.heal()
    await waitFor(async () => (await lab.owner(address)) === owner, `${owner} to own the address again`)
    assert.deepEqual(await arpReplies(lab, address), [lab.node(owner).mac])
  })

  test("another node takes over while the owner's speaker hangs, and only the owner answers afterwards", async () => {
    const owner = await waitForOwner(lab, address)
    lab.freeze(`speaker-${owner}`)
    const other = await waitForSuccessor(lab, address, owner)
    await lab.heal()
    await waitFor(async () => (await lab.owner(address)) === owner, `${owner} to own the address again`)
    await waitFor(async () => (await arp(lab.client, address)).length === 1, `${other} to stop answering`)
  })

  test('only the owner answers after a partition heals', async () => {
    const owner = await waitForOwner(lab, address)
    const rest = ['node1', 'node2', 'node3'].filter(node => node !== owner)
    await lab.partition([[owner], [...rest, 'client']])
    await waitFor(async () => rest.includes((await lab.owner(address)) ?? ''), "the client's side to have an owner")
    await lab.heal()
    await waitFor(() => isAnsweredAlone(lab.client, address, lab.node(owner)), `${owner} alone to answer`)
  })

  test('restarting the speaker of another node does not affect the address', async () => {
    const owner = await waitForOwner(lab, address)
    const other = ['node1', 'node2', 'node3'].find(node => node !== owner)!
    const captured = await captureClaims(lab, lab.client, address)
    await lab.restartSpeaker(other)
    await useNewService(lab, 'after-speaker')
    assert.deepEqual(await arpReplies(lab, address), [lab.node(owner).mac])
    assert.deepEqual([...new Set(await captured.stop())], [lab.node(owner).mac])
  })

  test('the owner has its address again after a restart of its speaker', async () => {
    const owner = await waitForOwner(lab, address)
    await lab.restartSpeaker(owner)
    await waitFor(async () => (await lab.owner(address)) === owner, `${owner} to own the address again`)
    await waitFor(async () => (await arp(lab.client, address)).length === 1, 'a single node to answer')
    assert.equal(await isAnswered(lab.client, `http://${address}/`, 10_000), true)
  })

  test('all addresses stay the same when the controller restarts', async () => {
    const names = ['keep-1', 'keep-2', 'keep-3', 'keep-4']
    await apply(lab, names.map(name => serviceYaml(name, 'web')).join(''))
    for (const name of names) await addressOf(lab, name)
    await deleteServices(lab, ['keep-1']) // frees the first of these addresses
    const before = await statuses(lab)
    await lab.stopController()
    await apply(lab, serviceYaml('a-waiting', 'web')) // would get an address in use if the controller forgot the others
    await lab.restartController()
    assert.equal(await addressOf(lab, 'a-waiting'), '192.168.10.201')
    await deleteServices(lab, ['a-waiting'])
    await useNewService(lab, 'after-controller')
    assert.deepEqual(await statuses(lab), before)
    await deleteServices(lab, names.slice(1))
  })

  test('no address changes when the API server restarts without its history', async () => {
    const owner = await waitForOwner(lab, address)
    await apply(lab, serviceYaml('kept', 'web'))
    await waitForOwner(lab, await addressOf(lab, 'kept'))
    const before = await statuses(lab)
    const old = (await serviceOf(lab, 'kept')).metadata.resourceVersion
    const captured = await captureClaims(lab, lab.client, address)
    await lab.cut(owner, ['mgmt']) // its watches then resume from a version that the server no longer has
    await apply(lab, serviceYaml('meanwhile', 'web'))
    await addressOf(lab, 'meanwhile')
    await lab.apiserver.restart()
    const watch = { method: 'GET', path: `/api/v1/services?watch=1&resourceVersion=${old}&timeoutSeconds=1` } as const
    assert.match((await lab.kube.connection.request(watch)).text, /"code":410/)
    await lab.heal()
    await useNewService(lab, 'after-apiserver')
    await deleteServices(lab, ['meanwhile'])
    assert.deepEqual(await statuses(lab), before)
    assert.equal(await lab.owner(address), owner)
    assert.deepEqual(
      [...new Set(await captured.stop())].filter(mac => mac !== lab.node(owner).mac),
      [],
    )
    await deleteServices(lab, ['kept'])
  })

  test('the admission webhook refuses an invalid pool, and a BGPPeer can be read in both versions', async () => {
    const refused = await lab.kubectl(['create', '-f', '-'], { input: JSON.stringify(BAD_POOL) })
    assert.equal(refused.code, 1)
    assert.match(
      refused.stderr,
      new RegExp(
        String.raw`admission webhook "ipaddresspoolvalidationwebhook\.metallb\.io" denied the request: ` +
          String.raw`IPAddressPool metallb-system\/bad spec\.addresses\[0\]: .*192\.168\.10\.300`,
      ),
    )
    await lab.apply(OLD_PEER)
    const output = 'jsonpath={.items[*].spec.nodeSelectors}'
    const read = (version: string) =>
      lab.kubectl(['get', `bgppeers.${version}.metallb.io`, '-n', 'metallb-system', '-o', output])
    for (const version of ['v1beta2', 'v1beta1'])
      assert.match(
        (await read(version)).stdout,
        /"matchExpressions":\[\{"key":"rack","operator":"In","values":\["1"\]\}\]/,
      )
    await lab.kubectl(['delete', 'bgppeer', 'older', '-n', 'metallb-system'])
  })

  test('with an invalid pool the previous configuration stays in force and is reported as stale', async () => {
    await lab.kubectl(['delete', 'validatingwebhookconfiguration', '--all'])
    await lab.kube.create(ipAddressPools, BAD_POOL)
    await waitFor(async () => (await staleness(lab)) === '1', 'the controller to report its configuration as stale')
    const { stdout } = await lab.kubectl(['get', 'configurationstates', '-A', '-o', 'yaml'])
    assert.match(stdout, /192\.168\.10\.300\/24/)
    assert.match(lab.logs('controller'), /"msg":"failed to parse the configuration"/)
    await useNewService(lab, 'while-stale')
    assert.equal(await isAnswered(lab.client, `http://${address}/`, 10_000), true)
    await lab.kubectl(['delete', 'ipaddresspool', 'bad', '-n', 'metallb-system'])
    await waitFor(async () => (await staleness(lab)) === '0', 'the configuration to be valid again')
    const results = ['get', 'configurationstates', '-n', 'metallb-system', '-o', 'jsonpath={.items[*].status.result}']
    await waitFor(
      async () => (await lab.kubectl(results)).stdout === 'Valid Valid Valid Valid',
      'controller and speakers to report it as valid',
    )
  })

  test('with policy Local a node with an endpoint is the owner, and the Pod sees the client', async () => {
    await lab.apply(podYaml('solo', 'solo', 'node3') + serviceYaml('solo', 'solo', 'externalTrafficPolicy: Local'))
    const solo = await addressOf(lab, 'solo')
    assert.equal(await waitForOwner(lab, solo), 'node3')
    const [seen] = await answers(lab.client, `http://${solo}/`, 1)
    assert.deepEqual(seen, { pod: 'solo', node: 'node3', client: lab.client.address })
    await lab.kubectl(['delete', 'pod', 'solo'])
    await waitFor(async () => (await arp(lab.client, solo)).length === 0, 'no node to answer without endpoints')
    await lab.apply(podYaml('solo', 'solo', 'node1'))
    assert.equal(await waitForOwner(lab, solo), 'node1')
    await lab.kubectl(['delete', 'pod/solo', 'service/solo'])
  })

  test('only nodes that the nodeSelectors of the L2Advertisement match announce the address', async () => {
    const owner = await waitForOwner(lab, address)
    const other = ['node1', 'node2', 'node3'].find(node => node !== owner)!
    const selectors = (hostname: string) =>
      `{"spec":{"nodeSelectors":[{"matchLabels":{"kubernetes.io/hostname":"${hostname}"}}]}}`
    const patch = ['patch', 'l2advertisement', 'lan', '-n', 'metallb-system', '--type=merge', '-p']
    assert.equal((await lab.kubectl([...patch, selectors(other)])).code, 0)
    await waitFor(async () => (await lab.owner(address)) === other, `${other} to own the address`)
    assert.equal((await lab.kubectl([...patch, '{"spec":{"nodeSelectors":null}}'])).code, 0)
    await waitFor(async () => (await lab.owner(address)) === owner, `${owner} to own the address again`)
  })

  test('the address of a deleted Service is no longer announced and can be allocated again', async () => {
    await apply(lab, serviceYaml('short', 'web'))
    const short = await addressOf(lab, 'short')
    await waitForOwner(lab, short)
    await lab.kubectl(['delete', 'service', 'short'])
    await waitFor(async () => (await arp(lab.client, short)).length === 0, 'no node to answer')
    await apply(lab, serviceYaml('next', 'web'))
    assert.equal(await addressOf(lab, 'next'), short)
    await deleteServices(lab, ['next'])
  })
})

/** Runs `kubectl apply`. */
async function apply(lab: Lab, yaml: string): Promise<void> {
  const { code, stderr } = await lab.kubectl(['apply', '-f', '-'], { input: yaml })
  assert.equal(code, 0, stderr)
}

function serviceOf(lab: Lab, name: string): Promise<ServiceResource> {
  return lab.kube.get(services, { namespace: 'default', name })
}

/** The MAC addresses that reply to one ARP request. A request is repeated if a busy machine has missed the replies. */
function arpReplies(lab: Lab, address: string): Promise<string[]> {
  return waitFor(async () => {
    const macs = await arp(lab.client, address)
    return macs.length > 0 && macs
  }, `an ARP reply for ${address}`)
}

/**
 * Creates a Service, waits until it responds, and deletes it. By then controller and speakers have processed all
 * earlier changes.
 */
async function useNewService(lab: Lab, name: string): Promise<void> {
  await apply(lab, serviceYaml(name, 'web'))
  const address = await addressOf(lab, name)
  assert.equal(await isAnswered(lab.client, `http://${address}/`, 60_000), true, `${name} (${address}) answers`)
  await deleteServices(lab, [name])
}

async function deleteServices(lab: Lab, names: readonly string[]): Promise<void> {
  assert.equal((await lab.kubectl(['delete', 'service', ...names])).code, 0)
}

/** The load balancer status of every Service. */
async function statuses(lab: Lab): Promise<Record<string, unknown>> {
  const list = await lab.kube.list(services)
  return Object.fromEntries(list.map(({ metadata, status }) => [metadata.name, status?.loadBalancer]))
}

async function poolUsage(lab: Lab): Promise<string> {
  const path = 'jsonpath={.status.assignedIPv4}/{.status.availableIPv4}'
  return (await lab.kubectl(['get', 'ipaddresspool', 'lan', '-n', 'metallb-system', '-o', path])).stdout
}

/** The metric metallb_k8s_client_config_stale_bool of the controller. */
async function staleness(lab: Lab): Promise<string | undefined> {
  return /^metallb_k8s_client_config_stale_bool(?:\{[^}]*\})? (\d)$/m.exec(await metricsOf(lab.control))?.[1]
}

async function forgetNeighbours(host: Host): Promise<void> {
  await host.exec(['ip', 'neigh', 'flush', 'dev', 'eth0'])
}

/** Captures the MAC addresses in ARP replies and gratuitous ARP packets for the address that reach a machine. */
async function captureClaims(lab: Lab, host: Host, address: string): Promise<{ stop(): Promise<string[]> }> {
  const { lines, end } = await capture(`arp and host ${address}`, ['-e'], host.netns)
  const stop = async () => {
    await end()
    const claims = lines.filter(line => / is-at | who-has (\S+) .*tell \1,/.test(line))
    return claims.map(line => / ([0-9a-f:]{17}) > /.exec(line)![1]!).filter(mac => mac !== lab.client.mac)
  }
  return { stop }
}
