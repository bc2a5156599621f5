/** BGP roles (RFC 9234) with FRR and BIRD: matching and mismatched roles, and the attribute ONLY_TO_CUSTOMER. */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { waitFor } from '../../src/lab/index.ts'
import { enterFreshNetwork } from '../framework/lab/fresh-network.ts'
import { Bird } from '../framework/routers/bird.ts'
import { buildBirdConfig } from '../framework/routers/bird-config.ts'
import { frrRouter } from '../framework/routers/frr.ts'
import { linkTo, OURS, THEIRS, unlink } from '../framework/routers/router.ts'
import { has, plain, running, whyNoBgp } from './bgp-scene.ts'
import { aPeer } from './speaker.ts'

const NETNS = `bgp-role-${process.pid}`
const PREFIX = '203.0.113.7/32'

type Stopped = { after: (end: () => Promise<void>) => void }

async function frr(t: Stopped, role: string) {
  const scene = await running(t, frrRouter(plain(NETNS)))
  await scene.router.ask('configure terminal', 'router bgp 64501', `neighbor ${OURS.ipv4} local-role ${role}`)
  await scene.speaker.announce('web', PREFIX)
  return scene
}

describe('BGP roles', { skip: whyNoBgp() ?? false }, () => {
  before(async () => {
    enterFreshNetwork()
    await linkTo(NETNS)
  })
  after(() => unlink(NETNS))

  test('FRR as strict provider refuses a peer without a role, and accepts a customer', async t => {
    const { router, speaker } = await frr(t, 'provider strict-mode')
    speaker.peer(aPeer('ipv4'))
    const refused = /got BGP notification code 0x020b \(Role Mismatch\)/
    await waitFor(() => speaker.logged('failed to connect to peer').some(line => refused.test(line)), 'the refusal')
    speaker.peer(aPeer('ipv4', { role: 'customer' }))
    await has(router, 'ipv4', [PREFIX])
  })

  test('FRR as peer and a customer do not match, and one side sends 2/11', async t => {
    const { speaker } = await frr(t, 'peer')
    speaker.peer(aPeer('ipv4', { role: 'customer' }))
    const mismatch = /(got|sent) BGP notification code 0x020b \(Role Mismatch\)/
    await waitFor(() => speaker.logged('failed to connect to peer').some(line => mismatch.test(line)), 'the refusal')
    assert.deepEqual(speaker.logged('BGP session established'), [])
  })

  // A router with a role adds a missing ONLY_TO_CUSTOMER itself (RFC 9234 section 5). One without a role shows what we
  // sent.
  for (const [role, theirs, marked] of [
    ['peer', 'peer', true],
    ['peer', 'nothing', true],
    ['provider', 'nothing', true],
    ['customer', 'nothing', false],
    ['customer', 'provider', false],
  ] as const)
    test(`we are ${role}, BIRD is ${theirs}: our routes ${marked ? 'have' : 'lack'} ONLY_TO_CUSTOMER`, async t => {
      const ends = { name: 'speaker', local: `${THEIRS.ipv4} as 64501`, neighbor: `${OURS.ipv4} as 64500` }
      const options = ['direct', theirs !== 'nothing' && `local role ${theirs}`]
      const config = buildBirdConfig({ routerId: THEIRS.ipv4, sessions: [{ ...ends, options }] })
      const { router, speaker } = await running(t, new Bird({ netns: NETNS, config }))
      await speaker.announce('web', PREFIX)
      speaker.peer(aPeer('ipv4', { role }))
      await has(router, 'ipv4', [PREFIX])
      const [, otc] = /BGP\.otc: (\d+)/.exec(await router.ask('show', 'route', 'all')) ?? []
      assert.equal(otc, marked ? '64500' : undefined)
    })
})
