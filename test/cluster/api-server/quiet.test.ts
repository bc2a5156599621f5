/** A healthy installation is left alone for longer than the API server keeps a watch open. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { addressesOf, apply, configure, kubectl, reach } from '../../framework/kubernetes/cluster.ts'
import { install } from '../../framework/kubernetes/installation.ts'
import { LAYER_2, serviceYaml, webServers } from '../../framework/workloads/index.ts'

const QUIET_MS = 15 * 60_000

test('a healthy cluster logs no warning in 15 minutes, and its watches still work', async () => {
  await install('native')
  await configure(LAYER_2 + webServers('web') + serviceYaml('web', 'web'))
  await reach((await addressesOf('web'))[0]!)
  await sleep(QUIET_MS)
  await apply(serviceYaml('late', 'web'))
  await reach((await addressesOf('late'))[0]!)
  const lines = (await kubectl('logs', '--tail=-1', '--prefix', '--selector=app=metallb')).split('\n')
  assert.ok(lines.length > 10)
  // Until the first pool exists, the installation is not complete, and the controller says so.
  assert.deepEqual(
    lines.filter(line => !/"level":"info"|"event":"noPools"/.test(line)),
    [],
  )
})
