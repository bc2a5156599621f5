/** The memberlist key is replaced, and the kubelets bring it to their speakers at different times. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { test } from 'node:test'
import { startLab, waitFor } from '../../../src/lab/index.ts'
import { addressOf, arp, whyNoLab } from '../../framework/lab/harness.ts'
import { LAYER_2, podYaml, SERVICES, serviceYaml } from '../../framework/workloads/index.ts'

const NODES = ['node1', 'node2', 'node3']
/** A kubelet updates a volume every 60 to 90 s. */
const APART_MS = 45_000

test('every address keeps its one owner while the key changes', { skip: whyNoLab() ?? false }, async t => {
  const lab = await startLab({ name: 'newkey' })
  t.after(() => lab.close())
  await lab.apply(LAYER_2 + podYaml('web-0', 'web', 'node3') + SERVICES.map(name => serviceYaml(name, 'web')).join(''))
  const addresses = await Promise.all(SERVICES.map(name => addressOf(lab, name)))
  const answering = () => Promise.all(addresses.map(address => arp(lab.client, address)))
  const owners = await waitFor(async () => {
    const macs = await answering()
    return macs.every(({ length }) => length === 1) && macs
  }, 'an owner for each address')
  const ownersStayUntil = async (isOver: () => boolean) => {
    while (!isOver()) assert.deepEqual(await answering(), owners)
  }

  for (const node of NODES) {
    writeFileSync(join(lab.dir, 'ml_secret_key', node, 'secretkey'), 'a new key')
    const nextAt = Date.now() + APART_MS
    await ownersStayUntil(() => Date.now() > nextAt)
  }
  const logs = () => NODES.map(node => lab.logs(`speaker-${node}`))
  await ownersStayUntil(() => logs().every(log => log.includes('no longer accepting')))
  assert.doesNotMatch(logs().join(), /BAD_KEY|BAD_HMAC|NodeLeave/)
})
