/**
 * A router with BIRD stops using a failed node by BFD, long before the hold time. `bench/bgp-path.ts` measures the
 * exact time.
 */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { answers, whyNoLab } from '../../framework/lab/harness.ts'
import { BGP_GUIDE, birdConfig, prepareRouter, serveWeb } from '../../framework/routers/bgp-router.ts'
import { BIRD, Bird } from '../../framework/routers/bird.ts'
import { whyNotInstalled } from '../../framework/skip.ts'

const ADDRESS = '203.0.113.0'
/** Pods on the nodes that do not fail, so that only the loss of the path is tested. */
const PODS = ['web-1', 'web-2']

describe('the path through a failed node, with BIRD', { skip: whyNoLab() ?? whyNotInstalled(BIRD) ?? false }, () => {
  let lab: Lab
  let bird: Bird

  before(async () => {
    lab = await startLab({ name: 'bgppath', notReadyAfterMs: 1000 })
    await prepareRouter(lab)
    bird = new Bird({ netns: lab.router.netns, config: birdConfig(lab) })
    await bird.start()
    await serveWeb(lab, BGP_GUIDE, PODS)
  })
  after(async () => {
    await bird?.stop()
    await lab?.close()
  })

  const hops = async () => {
    const { stdout } = await lab.router.exec(['ip', 'route', 'show', `${ADDRESS}/32`])
    return [...stdout.matchAll(/via (\S+)/g)].map(([, hop]) => hop!).sort()
  }
  const allPathsUp = () =>
    waitFor(
      async () => {
        const sessions = await bird.ask('show', 'bfd', 'sessions')
        return (await hops()).length === 3 && sessions.match(/ Up /g)?.length === 3
      },
      'three paths with BFD',
      30_000,
    )

  test('the route is removed by BFD, not by the hold timer, and returns with the node', async () => {
    await allPathsUp()
    await lab.cut('node3') // not a kill, after which the kernel would close the connection
    await waitFor(async () => (await hops()).length === 2, 'the path to be removed')
    assert.deepEqual(await hops(), [lab.node(1).address, lab.node(2).address])
    assert.match(await bird.ask('show', 'protocols', 'all', 'node3'), /Last error: +Error: BFD session down/)
    await answers(lab.client, `http://${ADDRESS}/`, 20)
    await lab.heal()
    await allPathsUp()
  })
})
