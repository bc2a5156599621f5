import assert from 'node:assert/strict'
import { test } from 'node:test'
import { SEARCH_MS } from '../../../ports/index.ts'
import { type Bench, bench, config } from '../../../testing/speaker/announce-setup.ts'
import { NODES } from '../../../testing/speaker/cluster-state.ts'

async function joined(...active: string[]): Promise<Bench> {
  const setup = await bench({ members: ['node-a', ...active] })
  setup.membership.running = NODES
  return setup
}

async function getReady({ speaker, settle }: Bench): Promise<void> {
  speaker.setConfig(config())
  await settle()
}

const ENDS: Record<string, (setup: Bench) => void> = {
  'all others are active': ({ membership }) => membership.set(...NODES),
  'the others never get ready': ({ clock }) => clock.advance(SEARCH_MS),
}

for (const [name, end] of Object.entries(ENDS))
  test(`in a cold start a speaker becomes active first, and announces when ${name}`, async () => {
    const setup = await joined()
    await getReady(setup)
    assert.deepEqual([setup.membership.activated, setup.responder.table], [true, []])
    end(setup)
    await setup.settle()
    assert.deepEqual(setup.responder.table, ['192.168.1.240'])
  })

test('a speaker that joins an active one does not wait', async () => {
  const setup = await joined('node-b')
  await getReady(setup)
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})

test('a speaker that gets ready after the others have stopped waiting does not wait', async () => {
  const setup = await joined()
  setup.membership.set('node-a', 'node-b')
  setup.clock.advance(SEARCH_MS)
  await getReady(setup)
  assert.deepEqual(setup.responder.table, ['192.168.1.240'])
})
