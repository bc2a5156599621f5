import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { test } from 'node:test'
import { NetlinkReader } from '../../../src/adapters/linux/netlink/reader.ts'
import { RoutingNetlink } from '../../../src/adapters/linux/netlink/socket.ts'
import { enterFreshNetwork } from '../../framework/lab/fresh-network.ts'
import { whyNoRoot } from '../../framework/skip.ts'

const skip = whyNoRoot() ?? false

/** In bytes. There is room for about 280 notifications. */
const RECEIVE_BUFFER = 100_000
/** More than the buffer can hold. */
const CHANGES = 2000

/** Reads the queued notifications, and the complete state if some were lost. */
function readAll(reader: NetlinkReader): void {
  reader.read(0)
  for (let now = 0; reader.readAt < Infinity; now++) reader.read(now)
}

test('after its buffer has overflowed the reader has the current state, and follows later changes', { skip }, () => {
  enterFreshNetwork()
  const batch = (...lines: string[]) => execFileSync('ip', ['-batch', '-'], { input: lines.join('\n') })
  const reader = new NetlinkReader(new RoutingNetlink(RECEIVE_BUFFER))
  const currentState = () => {
    const fresh = new NetlinkReader()
    fresh.close()
    return fresh.current()
  }
  const address = (index: number) => `10.0.${index >> 8}.${index & 255}/32`
  // Both stay down. Otherwise the kernel would later report the carrier and link-local addresses.
  batch('link add left type veth peer name right', 'link set right address 02:00:00:00:00:01')
  const addresses = Array.from({ length: CHANGES }, (_, index) => `addr add ${address(index)} dev left`)
  // The last notifications are lost, so the queue still has the interface `right` with its first MAC.
  batch(...addresses, 'link set right name other', 'link set other address 02:00:00:00:00:02')
  readAll(reader)
  assert.deepEqual(reader.current(), currentState())
  assert.equal(currentState().find(({ name }) => name === 'left')!.addresses.length >= CHANGES, true)
  assert.ok(reader.current().some(({ name, mac }) => name === 'other' && mac === '02:00:00:00:00:02'))

  batch(`addr del ${address(7)} dev left`, 'link set other name right')
  readAll(reader)
  assert.deepEqual(reader.current(), currentState())
  assert.ok(reader.current().some(({ name }) => name === 'right'))
  reader.close()
})
