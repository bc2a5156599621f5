import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress, parseAddress } from '../../../core/ip/index.ts'
import { PendingGratuitous } from './pending-gratuitous.ts'

const WEB = parseAddress('192.0.2.200')!

/** The responder's table follows from elections among a and b. */
function start() {
  const sent: string[] = []
  const cluster = { members: new Set(['a', 'b']) }
  const gratuitous = new PendingGratuitous(
    {
      reannounce: address => sent.push(`announce ${formatAddress(address)}`),
      repeat: addresses => sent.push(`repeat ${addresses.map(formatAddress)}`),
    },
    { members: () => cluster.members, subscribe: () => () => {} },
  )
  gratuitous.tableUpdated(cluster.members)
  return { gratuitous, cluster, sent }
}

test('nothing waits after the loss of a speaker', () => {
  const { gratuitous, cluster, sent } = start()
  cluster.members = new Set(['a'])
  gratuitous.reannounce(WEB)
  gratuitous.repeat([WEB])
  assert.deepEqual(sent, ['announce 192.0.2.200', 'repeat 192.0.2.200'])
})

test('an announcement waits until the table follows from all speakers that have joined, and is then sent once', () => {
  const { gratuitous, cluster, sent } = start()
  cluster.members = new Set(['a', 'b', 'c', 'd'])
  gratuitous.reannounce(WEB)
  gratuitous.reannounce(WEB)
  gratuitous.repeat([WEB])
  gratuitous.tableUpdated(new Set(['a', 'b', 'c']))
  assert.deepEqual(sent, [])
  gratuitous.tableUpdated(cluster.members)
  gratuitous.tableUpdated(cluster.members)
  assert.deepEqual(sent, ['announce 192.0.2.200'])
})
