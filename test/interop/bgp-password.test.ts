/** Passwords from Secrets that are empty or end with a line break, and passwords that change. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseConfig } from '../../src/api/index.ts'
import { hasOwnEndpoint } from '../../src/core/config/index.ts'
import { waitFor } from '../../src/lab/index.ts'
import { snapshotOfYaml } from '../../src/testing/controller/acceptance.ts'
import { birdConfig, birdRouter } from '../framework/routers/bird.ts'
import { frrRouter } from '../framework/routers/frr.ts'
import { THEIRS } from '../framework/routers/router.ts'
import { besideRouter, has, plain, running } from './bgp-scene.ts'
import { aPeer } from './speaker.ts'

const NETNS = `bgp-password-${process.pid}`

const objects = (data: string) => `
{apiVersion: metallb.io/v1beta2, kind: BGPPeer, metadata: {name: tor},
 spec: {myASN: 64500, peerASN: 64501, peerAddress: ${THEIRS.ipv4}, passwordSecret: {name: tor}}}
---
{kind: Secret, metadata: {name: tor}, type: kubernetes.io/basic-auth, data: {password: "${data}"}}
`

besideRouter('BGP passwords', NETNS, () => {
  for (const [what, data, password] of [
    ['an empty password', '', undefined],
    ['a password that is only a line break', 'Cg==', undefined],
    ['a password that ends with a line break', 'czNjcgo=', 's3cr'],
  ] as const)
    test(`${what}: the session is ${password === undefined ? 'unsigned' : 'signed without line break'}`, async t => {
      const parsed = parseConfig(snapshotOfYaml(objects(data)))
      assert.ok('config' in parsed)
      const { router, speaker } = await running(t, frrRouter({ ...plain(NETNS), ...(password && { password }) }))
      await speaker.announce('web', '203.0.113.7/32')
      speaker.peer(...parsed.config.bgp!.peers.filter(hasOwnEndpoint))
      await has(router, 'ipv4', ['203.0.113.7/32'])
    })

  for (const [what, before, after, dials] of [
    ['a first password', undefined, 'new', false],
    ['another password', 'old', 'new', false],
    ['no password', 'old', undefined, false],
    ['another password for a session that it opens', 'old', 'new', true],
  ] as const)
    test(`the speaker and then BIRD get ${what}: the route is back before the hold time ends`, async t => {
      const bird = (password?: string) => ({ ...plain(NETNS), dials, password })
      const peer = (password?: string) => aPeer('ipv4', { password, holdMs: 240_000, ...(dials && { passive: true }) })
      const { router, speaker } = await running(t, birdRouter(bird(before)), { listens: dials })
      await speaker.announce('web', '203.0.113.7/32')
      speaker.peer(peer(before))
      await has(router, 'ipv4', ['203.0.113.7/32'])
      speaker.peer(peer(after))
      await router.configure(birdConfig(bird(after)))
      await waitFor(() => speaker.logged('BGP session established').length === 2, 'the new session', 30_000)
      await has(router, 'ipv4', ['203.0.113.7/32'])
    })
})
