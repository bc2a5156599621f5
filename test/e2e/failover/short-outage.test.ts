/** Real node agents decide how soon a TCP Service leaves a node whose link is down. No connection breaks either way. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { PREFERRED_NODE_ANNOTATION } from '../../../src/core/kubernetes/service.ts'
import { SERVICE_RANGE, saysConnectionsAreKept, startLab, waitFor } from '../../../src/lab/index.ts'
import { kubectl, sh } from '../../framework/lab/commands.ts'
import { addressOf, sendsTo, whyNoLab } from '../../framework/lab/harness.ts'
import { OpenConnections } from '../../framework/traffic/connections/index.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const NODES = ['node1', 'node2', 'node3']
const OWNER = 'node2'
const COUNT = 10
const FLAP_MS = 2000
const DROP_BROADCASTS = `table bridge filter {
  chain forward { type filter hook forward priority 0; udp dport 7948 meta pkttype { broadcast, multicast } drop; }
}`

test('a link flap', { skip: whyNoLab() }, async t => {
  const lab = await startLab({ name: 'flap', speakerFlags: ['--keep-connections-port=7948'] })
  t.after(() => lab.close())
  const lanSwitch = { netns: lab.plan.switch }
  await sh(lanSwitch, `nft '${DROP_BROADCASTS}'`)
  await lab.keepConnections.start()
  const pods = NODES.map(node => podYaml(`web-${node}`, 'web', node)).join('')
  await lab.apply(layer2Yaml('lan', SERVICE_RANGE) + serviceYaml('web', 'web', 'externalTrafficPolicy: Local') + pods)
  const address = await addressOf(lab)
  await kubectl(lab, 'annotate', 'service/web', `${PREFERRED_NODE_ANNOTATION}=${OWNER}`)
  const logs = () => NODES.map(node => lab.logs(`speaker-${node}`)).join('')

  /** Opens connections through the owner, and takes its link down while `meanwhile` runs. */
  async function flap(meanwhile: () => Promise<void>): Promise<void> {
    await waitFor(async () => (await lab.owner(address)) === OWNER, `${OWNER} to own the address`)
    await sh(lab.client, 'ip neighbor flush dev eth0')
    const open = await OpenConnections.open(lab.client, [address], COUNT)
    try {
      await meanwhile()
      await lab.reconnect(OWNER)
      assert.deepEqual(await open.count(40_000), { alive: COUNT, broken: 0, hung: 0 })
    } finally {
      open.close()
    }
  }

  await t.test('moves no address in a network that drops the broadcasts of the agents', async () => {
    for (const node of NODES) {
      const hasNoticed = () => lab.logs(`speaker-${node}`).includes('no broadcast of another node agent')
      await waitFor(hasNoticed, `${node} to notice the filter`)
    }
    await flap(async () => {
      await lab.cut(OWNER)
      await sleep(FLAP_MS)
      assert.ok(await sendsTo(lab.client, address, lab.node(OWNER)))
      assert.match(logs(), new RegExp(`node ${OWNER} keeps the address until .* no node agent keeps connections`))
    })
  })

  await t.test('moves it without a wait once the agents hear each other', async () => {
    await sh(lanSwitch, 'nft delete table bridge filter')
    // An idle agent broadcasts once a minute, and when its link returns.
    for (const node of NODES) await lab.cut(node).then(() => lab.reconnect(node))
    for (const node of NODES)
      await waitFor(() => saysConnectionsAreKept(lab.logs(`speaker-${node}`)), `${node} to keep connections`)
    const waits = logs().split('ownerMayBePausing').length
    await flap(async () => {
      for (const node of NODES.filter(other => other !== OWNER))
        await waitFor(async () => (await lab.keepConnections.firstHops(node)).includes(address), 'the claim')
      await lab.cut(OWNER)
      await waitFor(async () => !(await sendsTo(lab.client, address, lab.node(OWNER))), 'the client to move')
    })
    assert.equal(logs().split('ownerMayBePausing').length, waits)
  })

  await t.test('moves no address just after the agents of the other nodes have died', async () => {
    await flap(async () => {
      for (const node of NODES.filter(other => other !== OWNER))
        process.kill(lab.pid(`return-path-${node}`)!, 'SIGKILL')
      await lab.cut(OWNER)
      await sleep(FLAP_MS)
      assert.ok(await sendsTo(lab.client, address, lab.node(OWNER)))
    })
  })
})
