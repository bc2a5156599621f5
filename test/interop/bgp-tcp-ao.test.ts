/** Sessions that are signed with TCP-AO (RFC 5925). */
import assert from 'node:assert/strict'
import { describe, type TestContext, test } from 'node:test'
import { linuxStreams } from '../../src/adapters/linux/sockets/tcp.ts'
import type { TcpAoKey } from '../../src/core/config/index.ts'
import { waitFor } from '../../src/lab/index.ts'
import { whyNoTcpAo } from '../framework/lab/tcp-ao.ts'
import { BIRD_2_17 } from '../framework/programs.ts'
import { birdConfig, birdRouter } from '../framework/routers/bird.ts'
import type { RouterConfig } from '../framework/routers/router.ts'
import { whyNotInstalled } from '../framework/skip.ts'
import { besideRouter, has, plain, running } from './bgp-scene.ts'
import { aPeer } from './speaker.ts'

const NETNS = `bgp-tcp-ao-${process.pid}`
const PREFIX = '203.0.113.7/32'
const SHA: TcpAoKey = { sendId: 1, receiveId: 1, algorithm: 'hmac-sha-1-96', secret: 'first' }
const AES: TcpAoKey = { sendId: 2, receiveId: 102, algorithm: 'aes-128-cmac-96', secret: 'second' }

async function start(t: TestContext, ourKey: TcpAoKey, change: Partial<RouterConfig> = {}) {
  const config = { ...plain(NETNS), aoKeys: [ourKey], ...change }
  const { over, dials = false } = config
  const { router, speaker } = await running(t, birdRouter(config, BIRD_2_17), { listens: dials })
  const setOurKeys = (aoKeys: TcpAoKey[]) => speaker.peer(aPeer(over, { aoKeys, ...(dials && { passive: true }) }))
  const setRouterKeys = (aoKeys: TcpAoKey[]) => router.configure(birdConfig({ ...config, aoKeys }))
  await speaker.announce('web', PREFIX)
  setOurKeys([ourKey])
  return { router, speaker, setOurKeys, setRouterKeys }
}

function scenarios(): void {
  for (const [over, key, dials] of [
    ['ipv4', AES, false],
    ['ipv6', SHA, false],
    ['ipv6', AES, true],
  ] as const)
    test(`${key.algorithm} over ${over}, opened by ${dials ? 'BIRD' : 'the speaker'}`, async t => {
      const { router } = await start(t, key, { over, dials })
      await has(router, 'ipv4', [PREFIX])
      assert.match(await router.ask('show', 'protocols', 'all'), new RegExp(`Current key: +${key.receiveId}\n`))
    })

  for (const dials of [false, true])
    test(`a session that ${dials ? 'BIRD' : 'the speaker'} opened stays up while its key is replaced`, async t => {
      const { router, speaker, setOurKeys, setRouterKeys } = await start(t, SHA, { dials })
      await has(router, 'ipv4', [PREFIX])
      for (const [step, keys] of [[SHA, AES], [AES, SHA], [AES]].entries()) {
        setOurKeys(keys)
        await setRouterKeys(keys)
        await speaker.announce('web', `198.51.100.${step}/32`)
        await has(router, 'ipv4', [`198.51.100.${step}/32`])
      }
      assert.match(await router.ask('show', 'protocols', 'all'), /Current key: +102\n/)
      assert.equal(speaker.logged('BGP session established').length, 1)
    })

  test('a wrong secret gives no session, and the right one does', async t => {
    const rejected = () => linuxStreams.signatureFaults!().wrong
    const before = rejected()
    const { router, speaker, setOurKeys } = await start(t, { ...SHA, secret: 'wrong' }, { aoKeys: [SHA], dials: true })
    await waitFor(() => rejected() > before, 'the kernel to reject a segment')
    assert.deepEqual(speaker.logged('BGP session established'), [])
    setOurKeys([SHA])
    await has(router, 'ipv4', [PREFIX])
  })
}

describe('TCP-AO', { skip: (await whyNoTcpAo()) ?? whyNotInstalled(BIRD_2_17) }, () => {
  besideRouter('with BIRD 2.17', NETNS, scenarios)
})
