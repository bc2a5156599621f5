/** From upstream's real programs to ours and back under traffic, for each row of deploy-switch/table.ts. */
import { after, before, describe, test } from 'node:test'
import { startRouter } from '../../framework/kubernetes/installation.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { needsUpstream } from '../../framework/upstream-files.ts'
import type { TestCluster } from '../clusters.ts'
import { prepareNodes } from './deploy-command.ts'
import { nameOf } from './deploy-switch/table.ts'
import { serve } from './deploy-switch/traffic.ts'
import { Upstream } from './deploy-switch/upstream.ts'
import { WAYS } from './deploy-switch/ways.ts'

const { rows = [] }: TestCluster = JSON.parse(process.env.TEST_CLUSTER!)

let router: Frr
before(async () => {
  await prepareNodes()
  router = await startRouter()
})
after(() => router?.stop())

for (const row of rows)
  describe(`upstream ${nameOf(row)}`, needsUpstream(), () => {
    const upstream = new Upstream(row)
    before(async () => {
      await upstream.install()
      await serve(upstream)
    })
    after(() => upstream.remove())

    for (const way of row.ways) test(`${nameOf(row)}: ${way}`, t => WAYS[way](t, upstream))
  })
