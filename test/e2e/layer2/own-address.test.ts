/** A Service with policy Local has the address of node1. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { events, nodes } from '../../../src/api/index.ts'
import { startLab, waitFor } from '../../../src/lab/index.ts'
import { metallbctl, sh } from '../../framework/lab/commands.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const WHY = /only node node1 may announce its own address .* no endpoint on node node1 can serve/

test('a node without a Pod keeps its address, and event and status say why', { skip: whyNoLab() ?? false }, async t => {
  const lab = await startLab({ name: 'ownaddress', nodes: 2 })
  t.after(() => lab.close())
  const node = await lab.kube.get(nodes, { name: 'node1' })
  const { address } = node!.status!.addresses!.find(({ type }) => type === 'InternalIP')!
  const status = async () => (await metallbctl(lab, ['status'])).text.replace(/\s+/g, ' ')
  const isWarned = async () =>
    (await lab.kube.list(events, { namespace: 'default' })).some(({ message = '' }) => WHY.test(message))

  await lab.apply(layer2Yaml('host', `${address}/32`) + podYaml('elsewhere', 'web', 'node2'))
  await lab.apply(serviceYaml('web', 'web', 'externalTrafficPolicy: Local'))
  await waitFor(isWarned, 'the event')
  assert.match(await status(), WHY)
  const replies = await sh(lab.client, `arping -c 2 -i eth0 ${address}`)
  assert.ok(replies.includes(lab.node(1).mac) && !replies.includes(lab.node(2).mac), replies)

  await lab.apply(podYaml('here', 'web', 'node1'))
  await waitFor(async () => !(await status()).includes('no node announces'), 'node1 to announce it')
})
