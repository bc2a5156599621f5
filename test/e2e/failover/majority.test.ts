/** `--require-majority`: a node that is cut off from the other speakers stops announcing. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { arp, isAnsweredAlone, serveDemo, whyNoLab } from '../../framework/lab/harness.ts'

const skip = whyNoLab() ?? false

describe('a partition between one node and two, with --require-majority', { skip }, () => {
  let lab: Lab
  let address: string
  let owner: string

  before(async () => {
    lab = await startLab({ name: 'simmajor', notReadyAfterMs: 1000, speakerFlags: ['--require-majority'] })
    ;({ address, owner } = await serveDemo(lab))
  })
  after(() => lab?.close())

  test('the single node stops answering, and another node answers on the side of the majority', async () => {
    const rest = lab.plan.nodes.map(({ name }) => name).filter(name => name !== owner)
    assert.deepEqual(await arp(lab.client, address), [lab.node(owner).mac])
    await lab.partition([
      [owner, 'client'],
      [...rest, 'router'],
    ])
    await waitFor(async () => (await arp(lab.client, address)).length === 0, `${owner} to stop answering`)
    const majority = rest.map(name => lab.node(name))
    await waitFor(() => isAnsweredAlone(lab.router, address, ...majority), 'one of the others to answer')
    // The node must still not answer after memberlist has dropped the others.
    const log = () => lab.logs(`speaker-${owner}`)
    await waitFor(
      () => /"msg":"node event - forcing sync".*"node event":"NodeLeave"/.test(log()),
      'a NodeLeave',
      20_000,
    )
    assert.deepEqual(await arp(lab.client, address), [])
    assert.match(log(), /"event":"serviceWithdrawn".*"reason":"minorityPartition"/)
    assert.match(
      log(),
      /"expected":3,.*"msg":"this node reaches only a minority of the speakers, layer 2 announcements stopped"/,
    )
  })

  test('after the partition heals, only the owner answers', async () => {
    await lab.heal()
    await waitFor(() => isAnsweredAlone(lab.client, address, lab.node(owner)), `${owner} alone to answer`, 15_000)
    assert.match(lab.logs(`speaker-${owner}`), /"msg":"this node reaches a majority of the speakers again"/)
  })
})
