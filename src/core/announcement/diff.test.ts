import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type Address, parseAddress, parsePrefix } from '../ip/index.ts'
import type { ReasonCode } from '../reasons/reason.ts'
import { type Announcement, announceOn, diffAnnouncement, type NotAnnounced, presentInterfaces } from './index.ts'

const eth0 = { name: 'eth0', usable: true }
const down = { name: 'eth1', usable: false }
const address = parseAddress('192.168.1.240')!
const sixth = parseAddress('2001:db8::f')!
const stop: NotAnnounced = {
  code: 'notOwner',
  reasons: () => [{ code: 'notOwner', message: '' }],
  cause: () => 'electionLost',
}

function announcement(names: string[] | 'all', local = [eth0], addresses = [address], pool = 'p'): Announcement {
  return { pool, addresses: announceOn(addresses, names === 'all' ? names : new Set(names), local, 'node-a') }
}
const all = announcement('all')
const pair = (...addresses: Address[]) => announcement('all', [eth0], addresses)
const warned = (...codes: ReasonCode[]) => ({ ...all, warnings: codes.map(code => ({ code, message: '' })) })
const failed = announcement(['nosuch0'])

const CASES: [name: string, before: Announcement | undefined, after: Announcement | NotAnnounced, steps: string[]][] = [
  ['not announced before and after', undefined, stop, []],
  ['a first announcement', undefined, all, ['start']],
  ['no change', all, announcement('all'), []],
  ['the same names in another order', announcement(['eth0', 'b']), announcement(['b', 'eth0']), []],
  ['other interfaces', all, announcement(['eth0']), ['change']],
  ['all interfaces again', announcement(['eth0']), all, ['change']],
  ['one interface more', announcement(['eth0']), announcement(['eth0', 'b']), ['change']],
  ['one interface replaced', announcement(['eth0', 'a']), announcement(['eth0', 'b']), ['change']],
  ['two addresses in another order', pair(address, sixth), pair(sixth, address), []],
  ['one of two addresses replaced', pair(address, sixth), pair(address, parseAddress('2001:db8::1')!), ['change']],
  ['a new warning', warned('noMatchingPeer'), warned('noMatchingPeer', 'aggregateLeavesPool'), ['change']],
  ['a warning less', warned('noMatchingPeer', 'aggregateLeavesPool'), warned('noMatchingPeer'), []],
  ['one more address', all, announcement('all', [eth0], [address, sixth]), ['change']],
  ['another pool', all, announcement('all', [eth0], [address], 'q'), ['change']],
  ['no longer announced', all, stop, ['stop notOwner']],
  ['missing interfaces', undefined, failed, ['fail announceFailed']],
  ['still missing', failed, announcement(['nosuch0']), []],
  ['missing, then present', failed, announcement(['nosuch0'], [{ name: 'nosuch0', usable: true }]), ['start']],
  ['announced, then missing', all, failed, ['fail announceFailed', 'stop announceFailed']],
  ['missing, then no longer announced', failed, stop, []],
  [
    'missing, then down',
    failed,
    announcement(['nosuch0'], [{ name: 'nosuch0', usable: false }]),
    ['fail announceFailed'],
  ],
]

const route = (localPref: number, peers?: string[]) => ({
  prefix: parsePrefix('192.168.1.240/32')!,
  advertisement: 'A',
  peers: peers ? new Set(peers) : ('all' as const),
  communities: [],
  localPref,
})
CASES.push(
  ['the same routes', { ...all, routes: [route(1)] }, { ...all, routes: [route(1)] }, []],
  ['other routes', { ...all, routes: [route(1)] }, { ...all, routes: [route(2)] }, ['change']],
  ['other peers', { ...all, routes: [route(1, ['a'])] }, { ...all, routes: [route(1, ['b'])] }, ['change']],
  [
    'peers in another order',
    { ...all, routes: [route(1, ['a', 'b'])] },
    { ...all, routes: [route(1, ['b', 'a'])] },
    [],
  ],
  ['one route less', { ...all, routes: [route(1), route(2)] }, { ...all, routes: [route(1)] }, ['change']],
  ['one route more', { ...all, routes: [route(1)] }, { ...all, routes: [route(1), route(2)] }, ['change']],
)

for (const [name, before, after, expected] of CASES) {
  test(name, () => {
    const steps = diffAnnouncement(before, after).map(step =>
      'reason' in step ? `${step.kind} ${step.reason.code}` : step.kind,
    )
    assert.deepEqual(steps, expected)
  })
}

test('the event text for missing interfaces is upstream text', () => {
  assert.equal(
    failed.addresses[0]?.failure?.message,
    'the interfaces specified by LB IP "192.168.1.240" doesn\'t exist in assigned node "node-a" with protocol "layer2"',
  )
})

test('one usable interface is enough, present ones are listed in name order', () => {
  assert.equal(announcement(['eth1', 'eth0'], [down, eth0]).addresses[0]?.failure, undefined)
  assert.match(announcement(['eth1'], [down, eth0]).addresses[0]?.failure?.message ?? '', /cannot be used/)
  const inBridge = { ...down, portOf: 'br0' }
  const port = announcement(['eth1'], [inBridge]).addresses[0]
  assert.match(port?.failure?.message ?? '', /it is a port of br0/)
  assert.deepEqual(presentInterfaces(new Set(['eth1', 'eth0', 'x']), [down, eth0]), ['eth0', 'eth1'])
})
