/** Events, logs and commands about Services that no node announces, held nodes, and speakers that do not respond. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { DEMO_MANIFEST, type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { kubectl, metallbctlOnNode } from '../../framework/lab/commands.ts'
import { addressOf, waitForOwner, whyNoLab } from '../../framework/lab/harness.ts'
import { fromPool, peerYaml, poolYaml, serviceYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? false
const EXCLUDE = 'node.kubernetes.io/exclude-from-external-load-balancers'
/** A pool without an advertisement, with a Service that uses it, and a BGP peer that never connects. */
const MORE =
  poolYaml('silent', '203.0.113.0/28', 'autoAssign: false') +
  peerYaml('tor', '192.168.10.1') +
  serviceYaml('quiet', 'web', '', fromPool('silent'))

interface Row {
  readonly node: string
  readonly announces: boolean
  readonly by: string
  readonly reasons: readonly { readonly code: string }[]
}

describe('events and commands', { skip }, () => {
  let lab: Lab
  let address = ''
  const events = async (reason: string) => {
    const line = '{.involvedObject.kind} {.involvedObject.name} {.type} from {.reportingInstance}: {.message}'
    const path = `{range .items[?(@.reason=="${reason}")]}${line}{"\\n"}{end}`
    return (await kubectl(lab, 'get', 'events', '-A', '-o', `jsonpath=${path}`)).trim().split('\n').sort()
  }
  /** Runs metallbctl on a node. */
  const rows = async (): Promise<readonly Row[]> =>
    JSON.parse((await metallbctlOnNode(lab, ['explain', 'service', 'default/web', '-o', 'json'])).stdout).layer2.nodes

  before(async () => {
    lab = await startLab({ name: 'extold', notReadyAfterMs: 1000, speakerFlags: ['--hold-down=15s'] })
    await lab.apply(`${DEMO_MANIFEST}---${MORE}`)
    address = await addressOf(lab)
    await waitForOwner(lab, address)
  })
  after(() => lab?.close())

  test('a pool without an advertisement causes events on the pool and on its Service', async () => {
    await waitFor(async () => (await events('notAdvertised')).length === 2, 'both events', 20_000)
    const [pool, service] = await events('notAdvertised')
    assert.match(pool!, /^IPAddressPool silent Warning .*no L2Advertisement or BGPAdvertisement selects pool silent/)
    assert.match(service!, /^Service quiet Warning .*no node announces it: no L2Advertisement or BGPAdvertisement/)
  })

  test('if labels exclude every node, one speaker creates one event', async () => {
    await kubectl(lab, 'label', 'nodes', '--all', `${EXCLUDE}=`)
    await waitFor(async () => (await events('announceSkipped'))[0] !== '', 'the event', 20_000)
    await waitFor(async () => (await rows()).every(({ announces }) => !announces), 'all nodes to stop announcing')
    const [event, ...more] = await events('announceSkipped')
    const nodes = lab.plan.nodes.map(({ name }) => name).join(', ')
    assert.match(
      event!,
      new RegExp(`^Service web Warning from speaker-node1: no node is left .* nodes ${nodes} have the label`),
    )
    assert.deepEqual(more, [])
    await kubectl(lab, 'label', 'nodes', '--all', `${EXCLUDE}-`)
    await waitFor(() => lab.owner(address), 'an owner again')
  })

  test('explain shows that a returning node is held down', async () => {
    const owner = await waitFor(() => lab.owner(address), 'an owner')
    const isStable = ({ name }: { name: string }) => /"settled":true/.test(lab.logs(`speaker-${name}`))
    await waitFor(() => lab.plan.nodes.every(isStable), 'the hold-down period after the start to end', 30_000)
    await lab.restartSpeaker(owner)
    const newOwners = await waitFor(async () => {
      const all = await rows()
      const row = all.find(({ node }) => node === owner)
      const held = row?.by === 'speaker' && !row.announces && row.reasons.some(({ code }) => code === 'heldDown')
      return held && all.filter(({ announces }) => announces).map(({ node }) => node)
    }, `${owner} to be held down`)
    await waitFor(async () => (await lab.owner(address)) === newOwners[0], 'another node to answer')
    assert.equal(newOwners.length, 1)
  })

  test('show bgp names a speaker that does not respond and prints the state of the others', async () => {
    lab.freeze('speaker-node3')
    try {
      const { stdout, stderr, code } = await metallbctlOnNode(lab, ['show', 'bgp', 'sum', '-o', 'json'])
      assert.equal(code, 4, stderr)
      assert.match(stderr, /speaker on node node3: /)
      const shown = JSON.parse(stdout) as { node: string; bgp: { neighbors: { name: string; state: string }[] } }[]
      assert.deepEqual(
        shown.map(({ node, bgp }) => [node, ...bgp.neighbors.map(({ name }) => name)]),
        [
          ['node1', 'tor'],
          ['node2', 'tor'],
        ],
      )
    } finally {
      await lab.heal()
    }
    const neighbor = await metallbctlOnNode(lab, ['show', 'bgp', 'neigh', '192.0.2.9', '--node', 'node2'])
    assert.equal(neighbor.code, 1)
    assert.match(neighbor.stderr, /no neighbor 192\.0\.2\.9 on node node2, only 192\.168\.10\.1 \(tor\)\n/)
    assert.match((await metallbctlOnNode(lab, ['show', 'bgp', 'ip'])).stderr, /bgp ip: ipv4 or ipv6\?/)
  })
})
