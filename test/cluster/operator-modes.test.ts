/** The operator changes the BGP mode in every direction, while a router watches. */
import { after, before, describe, test } from 'node:test'
import type { Frr } from '../interop/frr.ts'
import { apply, kubectl } from './cluster.ts'
import { install, metallbResource, startRouter } from './installation.ts'
import { BFD_REFUSAL, CHANGES, type Mode, runsMode, serveByBgp, withoutBfd } from './modes.ts'
import { keepsRoute } from './route-watch.ts'
import { until } from './until.ts'

async function setMode(bgpBackend: Mode): Promise<void> {
  await apply(metallbResource({ bgpBackend }))
  if (bgpBackend !== 'frr-k8s') return await runsMode(bgpBackend)
  await until(async () => BFD_REFUSAL.test(await kubectl('get', 'metallb/metallb', '--output=json')), 'the refusal')
  await withoutBfd(() => runsMode(bgpBackend))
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

  for (const [from, to] of CHANGES)
    test(`from ${from} to ${to} takes one node at a time`, () => keepsRoute(address, () => setMode(to)))
})
