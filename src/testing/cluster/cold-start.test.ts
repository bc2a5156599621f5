import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Cluster } from './index.ts'

for (const heartbeats of [true, false])
  test(`speakers that start together announce only their own addresses, heartbeats: ${heartbeats}`, async () => {
    const cluster = new Cluster({ seed: 1, speakers: 5, heartbeats })
    await cluster.boot()
    const { changes, addresses } = cluster.ownership
    assert.deepEqual(changes.map(({ address }) => address).sort(), [...addresses].sort())
  })
