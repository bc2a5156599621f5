/** What a speaker does when a partition ends. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { services } from '../../../api/index.ts'
import type { Mac } from '../../../core/ip/index.ts'
import { Listeners } from '../../../core/listeners.ts'
import { announcing, config } from '../../../testing/announce-setup.ts'
import { anAdvertisement } from '../../../testing/cluster-state.ts'
import { FakeClaims } from '../../../testing/fake-speaker.ts'
import { ConflictWatch, TAKEOVER_MS } from './conflicts.ts'

const IP = '192.168.1.240'

async function watching() {
  const setup = await announcing()
  const claims = new FakeClaims()
  const requests = new Listeners()
  const watch = new ConflictWatch({
    ...setup,
    node: 'node-a',
    claims,
    repetitions: { begin: () => {} },
    services: setup.kube.informer(services),
    membership: {},
    lifecycle: { onAnnounceAgain: listener => requests.add(listener), send: () => {} },
  })
  setup.clock.advance(60_000)
  watch.start()
  return { ...setup, claims, requests, watch }
}

test('a speaker announces again what it owns, but not what it has given up', async () => {
  const { claims, requests, watch, speaker, log, settle } = await watching()
  requests.notify()
  assert.deepEqual([claims.reannounced.splice(0), watch.announces(IP)], [[IP], true])
  speaker.setConfig(config({ l2Advertisements: [] }))
  await settle()
  requests.notify()
  assert.deepEqual([claims.reannounced, watch.announces(IP)], [[], false])
  assert.equal(log.lines.filter(({ fields }) => fields.event === 'announcedAgain').length, 1)
})

test('a speaker that stops takes no client back', async () => {
  const { claims, requests, watch } = await watching()
  watch.stop()
  requests.notify()
  assert.deepEqual(claims.reannounced, [])
})

test('an address is defended once its takeover is over, even if its interfaces have just changed', async () => {
  const { claims, clock, speaker, settle } = await watching()
  for (const [other, defended] of [
    ['eth1', []],
    ['eth2', [IP]],
  ] as const) {
    speaker.setConfig(config({ l2Advertisements: [anAdvertisement({ interfaces: new Set(['eth0', other]) })] }))
    await settle()
    claims.receive({ ip: IP, mac: '02:00:00:00:00:09' as Mac, interface: 'eth0', count: 1 })
    clock.advance(TAKEOVER_MS)
    assert.deepEqual(claims.reannounced, defended)
  }
})
