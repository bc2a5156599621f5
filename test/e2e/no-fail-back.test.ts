/** With `--no-fail-back` an address moves only when it has to. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { services } from '../../src/api/index.ts'
import { OWNER_ANNOTATION } from '../../src/core/service.ts'
import { type Lab, startLab, waitFor } from '../../src/lab/index.ts'
import { metallbctl } from '../framework/lab/commands.ts'
import { arp, serveDemo, whyNoLab } from '../framework/lab/harness.ts'

describe('--no-fail-back', { skip: whyNoLab() ?? false }, () => {
  let lab: Lab
  let address: string

  before(async () => {
    lab = await startLab({ name: 'nofailback', controllerFlags: ['--no-fail-back'] })
    address = (await serveDemo(lab)).address
  })
  after(() => lab?.close())

  function recordedOwner(otherThan?: string): Promise<string> {
    return waitFor(async () => {
      const web = await lab.kube.get(services, { namespace: 'default', name: 'web' })
      const node = web?.metadata.annotations?.[OWNER_ANNOTATION]
      return node === otherThan ? undefined : node
    }, 'the record of an owner')
  }

  const count = (node: string, event: string) => lab.logs(`speaker-${node}`).split(`"event":"${event}"`).length - 1

  test('a node that returns after a crash leaves the address to its successor', async () => {
    const first = await recordedOwner()
    await lab.kill(first)
    const second = await recordedOwner(first)
    const announcements = count(first, 'serviceAnnounced')
    await lab.heal()
    const { stdout } = await metallbctl(lab, ['undrain', first])
    assert.match(stdout, /is in service; other nodes keep 1 layer 2 Service/)
    assert.equal(await lab.owner(address), second)
    assert.equal(count(first, 'serviceAnnounced'), announcements)
  })

  test('after a partition in which both sides reached the API server, the larger side keeps the address', async t => {
    const first = await recordedOwner()
    const others = lab.plan.nodes.map(({ name }) => name).filter(name => name !== first)
    await lab.partition([[first], others])
    await waitFor(async () => (await arp(lab.client, address)).length === 2, 'an owner on each side')
    const owner = await recordedOwner(first)
    await lab.heal()
    const healedAt = Date.now()
    await waitFor(
      async () => (await arp(lab.client, address)).join() === lab.node(owner).mac,
      `only ${owner} to answer`,
    )
    t.diagnostic(`one owner after ${Date.now() - healedAt} ms`)
    assert.equal(await recordedOwner(), owner)
  })
})
