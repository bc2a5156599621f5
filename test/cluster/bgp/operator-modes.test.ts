/** The operator changes to and from every BGP mode, while a router watches. */
import { after, before, describe, test } from 'node:test'
import { apply } from '../../framework/kubernetes/cluster.ts'
import { install, metallbResource, startRouter } from '../../framework/kubernetes/installation.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { CHANGES, hasBfdWithEveryNode, type Mode, runsMode, serveByBgp } from '../shared/modes.ts'
import { keepsRoute } from '../shared/route-watch.ts'

async function setMode(bgpBackend: Mode): Promise<void> {
  await apply(metallbResource({ bgpBackend }))
  await runsMode(bgpBackend)
}

describe('a change of the BGP mode by the operator', () => {
  let router: Frr
  let address = ''

  before(async () => {
    await install('operator')
    await setMode('native')
    router = await startRouter()
    address = await serveByBgp()
  })
  after(() => router?.stop())

  for (const [from, to] of CHANGES.operator)
    test(`from ${from} to ${to} takes one node at a time`, async () => {
      await keepsRoute(address, () => setMode(to))
      await hasBfdWithEveryNode(router)
    })

  test('ends although the router is down', async () => {
    await router.stop()
    await setMode('frr-k8s')
  })
})
