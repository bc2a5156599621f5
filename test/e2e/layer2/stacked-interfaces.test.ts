// VLANs, bonds, bridges and macvlans: which interfaces answer for an address, with which MAC address and how often.
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { after, before, describe, type TestContext, test } from 'node:test'
import type { Mac } from '../../../src/core/ip/index.ts'
import { waitFor } from '../../../src/lab/wait.ts'
import { BRIDGE, buildSegment, Client, ip, Node, tearDown } from '../../framework/lab/arp-segment.ts'
import { kernelLacks, whyNoRoot } from '../../framework/skip.ts'

const ALL = '10.77.0.240'
/** Announced only on the lower interface, and only on the upper one. */
const LOWER = '10.77.0.241'
const UPPER = '10.77.0.242'
/** Announced on all interfaces. A reply for one of them shows that earlier requests have been processed. */
const MARKS = ['10.77.0.243', '10.77.0.244', '10.77.0.245'] as const

describe('stacked interfaces', { skip: whyNoRoot() ?? false }, () => {
  let client: Client
  let node: Node

  before(async () => {
    buildSegment()
    client = new Client()
    node = await Node.start('a')
  })
  after(tearDown)

  const inNode = (...words: string[]) => ip('-n', node.namespace, ...words)

  /**
   * Adds a link to the node until the test ends. Skips the test and returns false if the kernel lacks the device type.
   */
  function adds(t: TestContext, name: string, kind: string, ...of: string[]): boolean {
    const words = ['-n', node.namespace, 'link', 'add', ...of, 'name', name, 'type', ...kind.split(' ')]
    try {
      execFileSync('ip', words, { stdio: 'pipe' })
    } catch (error) {
      if (!/Unknown device type|not supported/.test(String(error))) throw error
      t.skip(kernelLacks(`devices of type ${kind.split(' ')[0]}`))
      return false
    }
    t.after(() => inNode('link del', name))
    return true
  }

  const announce = (lower: string, upper: string) =>
    node.update(
      [ALL, 'all'],
      [LOWER, [lower]],
      [UPPER, [upper]],
      ...MARKS.map((mark): [string, 'all'] => [mark, 'all']),
    )

  /** Waits until the responder of the interface is created or deleted. */
  const responder = (what: 'create' | 'delete', name: string, from: number) =>
    node.line(({ fields }) => {
      const { event, interface: of } = (fields ?? {}) as { event?: string; interface?: string }
      return event === `${what}ARPResponder` && of === name
    }, from)

  /**
   * Sends one request for each address and returns the MAC addresses in the replies. `responders`: those expected to
   * reply.
   */
  async function answers(
    responders: readonly Mac[],
    asking = client,
  ): Promise<Record<'all' | 'lower' | 'upper', Mac[]>> {
    const [ready, behind, last] = MARKS
    const all = (mark: string) => () => responders.every(mac => asking.answers(mark).includes(mac))
    asking.clear()
    await waitFor(() => {
      asking.sendRequest(ready)
      return all(ready)()
    }, 'replies from all responders')
    for (const address of [ALL, LOWER, UPPER, behind]) asking.sendRequest(address)
    await waitFor(all(behind), 'replies to the last request')
    asking.sendRequest(last) // an unexpected late reply to the earlier requests arrives before the reply to this one
    await waitFor(all(last), 'replies to the final request')
    const of = (address: string) => asking.answers(address).sort()
    return { all: of(ALL), lower: of(LOWER), upper: of(UPPER) }
  }

  test('requests of a VLAN with no device are not answered by the parent, those with a priority tag are', async () => {
    await announce('eth0', 'none')
    client.clear()
    for (const vlan of [5, 0]) client.sendRequest(vlan === 0 ? LOWER : ALL, vlan)
    await client.resolveMore(MARKS[0])
    assert.deepEqual([client.answers(ALL), client.answers(LOWER)], [[], [node.mac()]])
    assert.deepEqual(await answers([node.mac()]), { all: [node.mac()], lower: [node.mac()], upper: [] })
  })

  test('a VLAN interface and its parent each answer their own requests once', async t => {
    const from = node.lines.length
    if (!adds(t, 'eth0.5', 'vlan id 5', 'link', 'eth0')) return
    inNode('link set eth0.5 address 02:00:00:00:05:01 up')
    await responder('create', 'eth0.5', from)
    ip('link add link eth0 name eth0.5 type vlan id 5')
    ip('link set eth0.5 up')
    const tagged = new Client('eth0.5')
    t.after(() => tagged.close())
    await announce('eth0', 'eth0.5')
    const [lower, upper] = [node.mac(), node.mac('eth0.5')]
    assert.deepEqual(await answers([lower]), { all: [lower], lower: [lower], upper: [] })
    client.clear()
    assert.deepEqual(await answers([upper], tagged), { all: [upper], lower: [], upper: [upper] })
    await client.resolveMore(MARKS[0])
    assert.deepEqual(client.answers(ALL), [], 'the parent does not answer requests of the VLAN')
  })

  test('a bond answers once, and still does with one of its two members', async t => {
    const from = node.lines.length
    if (!adds(t, 'bond0', 'bond mode active-backup miimon 20')) return
    node.addInterface('eth1')
    t.after(() => inNode('link del eth1'))
    for (const member of ['eth0', 'eth1']) {
      inNode('link set', member, 'down')
      inNode('link set', member, 'master bond0')
    }
    t.after(() => inNode('link set eth0 up'))
    inNode('link set bond0 up')
    await responder('create', 'bond0', from)
    await responder('delete', 'eth0', from)
    await announce('eth0', 'bond0')
    const bond = node.mac('bond0')
    assert.deepEqual(await answers([bond]), { all: [bond], lower: [], upper: [bond] })
    ip('-n', BRIDGE, 'link set port-a down')
    t.after(() => ip('-n', BRIDGE, 'link set port-a up'))
    assert.deepEqual(await answers([bond]), { all: [bond], lower: [], upper: [bond] })
  })

  test('a bridge answers once with its own MAC, and its ports do not answer', async t => {
    const from = node.lines.length
    adds(t, 'br0', 'bridge')
    inNode('link set br0 address 02:00:00:00:0b:01 up')
    inNode('link set eth0 master br0')
    await responder('create', 'br0', from)
    await responder('delete', 'eth0', from)
    await announce('eth0', 'br0')
    const bridge = node.mac('br0')
    assert.deepEqual(await answers([bridge]), { all: [bridge], lower: [], upper: [bridge] })
    inNode('link set eth0 nomaster')
    const port = node.mac()
    assert.deepEqual(await answers([port]), { all: [port], lower: [port], upper: [] })
  })

  test('a macvlan and its parent both answer for an address on all interfaces, else only the named one', async t => {
    const from = node.lines.length
    if (!adds(t, 'mv0', 'macvlan mode bridge', 'link', 'eth0')) return
    inNode('link set mv0 up')
    await responder('create', 'mv0', from)
    await announce('eth0', 'mv0')
    const [lower, upper] = [node.mac(), node.mac('mv0')]
    assert.deepEqual(await answers([lower, upper]), { all: [lower, upper].sort(), lower: [lower], upper: [upper] })
  })
})
