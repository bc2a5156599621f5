import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import { identityOf } from './identity.ts'

const DHCP = { interface: 'eth0', usesNodeMac: false }

// Routers have reservations for these, so they must never change.
test('the names of a Service', () => {
  assert.deepEqual(identityOf('my-shop/web', 1, DHCP, sha256), {
    clientId: 'metallb/my-shop/web',
    hostName: 'web-my--shop',
    mac: '02:52:12:19:98:5b', // printf metallb/my-shop/web | sha256sum
  })
  assert.deepEqual(identityOf('my-shop/web', 1, { ...DHCP, usesNodeMac: true, clusterName: 'prod' }, sha256), {
    clientId: 'metallb-prod/my-shop/web',
    hostName: 'web-my--shop-prod',
    mac: undefined,
  })
})

test('no two Services have the same host name, however their dashes are placed', () => {
  const names = ['a', 'a-a', 'a--a', 'a---a', 'a-a-a', 'a--a-a', 'a-a--a']
  const keys = names.flatMap(namespace => names.map(name => `${namespace}/${name}`))
  const hostNames = keys.flatMap(key => [1, 2].map(number => identityOf(key, number, DHCP, sha256).hostName))
  assert.equal(new Set(hostNames).size, 2 * keys.length)
})

test('the longest names fit into the options, and stay different', () => {
  const [one, other] = ['a', 'b'].map(last => identityOf(`${'n'.repeat(63)}/${'s'.repeat(62)}${last}`, 1, DHCP, sha256))
  assert.match(one!.hostName, /^s{43}[0-9a-f]{20}$/)
  assert.match(one!.clientId, /^metallb\/[0-9a-f]{20}$/)
  assert.notEqual(one!.hostName, other!.hostName)
  assert.notEqual(one!.clientId, other!.clientId)
})
