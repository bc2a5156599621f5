/** When Services can share an address no longer, the edit and the order of their arrival decide, whatever their age. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { allocate, allocatorOf, annotated, type ServiceChange, service } from '../../testing/controller/allocator.ts'
import { poolOf } from '../../testing/controller/service-setup.ts'
import { formatAddress } from '../ip/index.ts'
import { byArrival, reconcileService } from './index.ts'

const POOL = poolOf('p', ['10.0.0.1-10.0.0.9'])
const SHOWN = { ips: ['10.0.0.1'] }

/** The names are in order of age. Each has a port of its own. */
function sharer(name: 'a' | 'b' | 'c', change: ServiceChange = {}) {
  const ports = [{ protocol: 'TCP', port: name.charCodeAt(0) }]
  return service(name, { ...annotated({ 'allow-shared-ip': 'k' }), ports, ...change })
}

/** The youngest comes first. */
function shared() {
  const allocator = allocatorOf([POOL])
  for (const name of ['c', 'b', 'a'] as const) assert.deepEqual(allocate(allocator, sharer(name)), ['10.0.0.1'])
  return allocator
}

test('only Services that came to a used address have joined it', () => {
  const allocator = shared()
  const joined = (name: 'b' | 'c') => reconcileService(allocator, sharer(name, SHOWN)).joined.map(formatAddress)
  assert.deepEqual([joined('c'), joined('b')], [[], ['10.0.0.1']])
})

test('a Service that takes the port of an earlier one leaves', () => {
  const allocator = shared()
  assert.deepEqual(allocate(allocator, sharer('a', { ...SHOWN, ports: sharer('b').ports })), ['10.0.0.2'])
  assert.equal(allocator.waiting.next(), undefined)
})

test('a Service that takes the port of a later one leaves too', () => {
  const allocator = shared()
  assert.deepEqual(allocate(allocator, sharer('b', { ...SHOWN, ports: sharer('a').ports })), ['10.0.0.2'])
  assert.equal(allocator.waiting.next(), undefined)
})

test('the first Service stays with a new key, even if it is edited again before the others leave', () => {
  const allocator = shared()
  const otherKey = { ...SHOWN, ...annotated({ 'allow-shared-ip': 'new' }) }
  assert.deepEqual(allocate(allocator, sharer('c', otherKey)), ['10.0.0.1'])
  assert.deepEqual(allocate(allocator, sharer('c', { ...otherKey, ports: sharer('a').ports })), ['10.0.0.1'])
  assert.deepEqual([allocator.waiting.next(), allocator.waiting.next()], ['default/b', 'default/a'])
})

test('a Service that has to leave pushes no later one out', () => {
  const allocator = shared()
  const otherKey = { ...SHOWN, ...annotated({ 'allow-shared-ip': 'new' }) }
  assert.deepEqual(allocate(allocator, sharer('c', otherKey)), ['10.0.0.1'])
  assert.deepEqual(allocate(allocator, sharer('a', otherKey)), ['10.0.0.1'])
  assert.deepEqual(allocate(allocator, sharer('b', SHOWN)), ['10.0.0.2'])
})

test('the order survives a restart', () => {
  const a = sharer('a', { ...SHOWN, joined: { ipv4: 2 } })
  const b = sharer('b', { ...SHOWN, joined: { ipv4: 1 } })
  const allocator = allocatorOf([POOL], [a, b, sharer('c', SHOWN)])
  assert.deepEqual(allocate(allocator, { ...a, ports: b.ports }), ['10.0.0.2'])
})

test('after a start, Local Services of two namespaces keep an address that upstream let them share', () => {
  const local = { ...SHOWN, localTrafficPolicy: true, selector: { app: 'web' } }
  const foreign = sharer('b', { ...local, namespace: 'other', key: 'other/b' })
  const allocator = allocatorOf([POOL], [sharer('a', local), foreign])
  assert.deepEqual(allocate(allocator, foreign), ['10.0.0.1'])
})

test('after a start, Services get their addresses back in the order in which they last joined one', () => {
  const inOrder = [
    service('d'),
    service('e'),
    service('c', { joined: { ipv6: 2 } }),
    service('b', { joined: { ipv4: 3 } }),
    service('a', { joined: { ipv4: 1, ipv6: 4 } }),
  ]
  assert.deepEqual(inOrder.toReversed().sort(byArrival), inOrder)
})
