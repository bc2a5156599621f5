import assert from 'node:assert/strict'
import { test } from 'node:test'
import { systemClock } from '../../adapters/system/clock.ts'
import type { LeaseResource } from '../../api/index.ts'
import { type KubeApi, KubeError } from '../../ports/index.ts'
import { leaseTroubleIn } from './lease.ts'

/** Each read returns a Lease with the next of these renewal times. */
async function trouble(isAlive: boolean, ...renewed: string[]) {
  const get = async (): Promise<LeaseResource> => {
    const renewTime = renewed.shift()
    if (renewTime === undefined) throw new KubeError('FORBIDDEN', 'no')
    const spec = { renewTime, leaseDurationSeconds: 15, holderIdentity: 'controller-0' }
    return { metadata: { name: 'metallb-controller' }, spec }
  }
  const clock = { ...systemClock, after: (_ms: number, callback: () => void) => systemClock.after(0, callback) }
  const kube = { get } as Pick<KubeApi, 'get'>
  const found = await leaseTroubleIn({ kube, clock, namespace: 'metallb-system' }, async () => isAlive)
  return Object.keys(found)
}

const past = '2026-01-01T00:00:00.000000Z'
const ago = (seconds: number) => new Date(Date.now() - 1000 * seconds).toISOString()

test('a Lease is abandoned if it has expired and is not renewed', async () => {
  assert.deepEqual(await trouble(true, past, past), ['abandonedLease'])
  assert.deepEqual(await trouble(true, past, '2026-01-01T00:00:02.000000Z'), [], 'the clock of this machine is wrong')
  assert.deepEqual(await trouble(true, ago(0)), [], 'it is read once')
  assert.deepEqual(await trouble(true), [], 'the user may not read it')
})

test('a Lease that expired a moment ago is late, if the controller answers', async () => {
  const expired = ago(20)
  assert.deepEqual(await trouble(true, expired, expired), ['lateLease'])
  assert.deepEqual(await trouble(false, expired, expired), ['abandonedLease'])
})
