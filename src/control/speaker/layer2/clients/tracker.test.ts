/** What the transcripts do not show: work that must not be done, listeners, and the words of the log. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Mac } from '../../../../core/ip/index.ts'
import { ClientsSetup } from '../../../../testing/speaker/clients-setup.ts'

/** Node b owns the address, and this one is next. */
async function standingBy(): Promise<ClientsSetup> {
  const setup = new ClientsSetup()
  setup.order = ['b', 'a']
  await setup.pass()
  return setup
}

test('repetitions are requested each second, but only while clients move and this node is sure', async t => {
  const setup = await standingBy()
  const repeat = t.mock.method(setup.parts.responder, 'repeat')
  const requestsInThreeSeconds = () => {
    repeat.mock.resetCalls()
    setup.clock.advance(3000)
    return repeat.mock.callCount()
  }
  assert.equal(requestsInThreeSeconds(), 0)
  setup.order = ['a', 'b']
  await setup.pass()
  assert.equal(requestsInThreeSeconds(), 3)
  setup.lifecycle.set({ certainty: 'unsure' })
  assert.equal(requestsInThreeSeconds(), 0)
})

test('a takeover from a dead node, and each pass after it, hold no election but their own', async () => {
  const setup = await standingBy()
  setup.order = ['b', 'a', 'c']
  const hashesOfPass = async () => {
    setup.hashes = 0
    await setup.pass()
    return setup.hashes
  }
  setup.speakers.remove('b', 'dead')
  assert.deepEqual([await hashesOfPass(), await hashesOfPass()], [2, 2], 'one for each of the candidates a and c')
})

test('listeners learn of a quiet takeover only when the responder has the address', async () => {
  const setup = await standingBy()
  const { layer2, responder } = setup.parts
  const tables: string[][] = []
  layer2.onChange(() => tables.push(responder.table))
  setup.speakers.remove('b', 'left', 0)
  await setup.pass()
  assert.deepEqual(tables, [['10.0.0.1 after b']])
})

test('a claim after a hang proves nothing if the membership knows no MACs', async () => {
  const setup = new ClientsSetup()
  Object.assign(setup.speakers, { speakerOf: undefined })
  await setup.pass()
  setup.clock.stall(6000)
  setup.parts.responder.receive({ ip: '10.0.0.2', mac: 'b' as Mac, interface: 'eth0', count: 1 })
  assert.equal(setup.tracker.tookOverInHang('b'), false)
})

test('no speaker counts as isolated if the membership does not tell', async () => {
  const setup = new ClientsSetup()
  Object.assign(setup.speakers, { isolated: undefined })
  await setup.pass()
  setup.nodes.delete('a')
  await setup.pass()
  assert.match(setup.tracker.viewOf('default/web').message, /^clients are left with b/)
})

test('the log says why gratuitous packets are sent', async () => {
  const setup = await standingBy()
  const { responder, log } = setup.parts
  setup.speakers.remove('b', 'left', 0)
  await setup.pass()
  responder.losePreviousOwner('b')
  setup.lifecycle.announceAgain.notify()
  assert.deepEqual(
    log.lines.map(({ fields }) => fields.msg),
    [
      'took over from b, gratuitous ARP suppressed',
      'gratuitous ARP no longer suppressed for b: the node answers on no link',
      'another node may have announced service IPs of this one, announcing them again',
    ],
  )
})
