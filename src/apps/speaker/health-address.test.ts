import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../core/ip/index.ts'
import { Fatal } from '../daemon.ts'
import { readHealthAddress } from './health-address.ts'

const read = (text: string) => readHealthAddress({ 'kube-proxy-health-address': text })

test('the health address is an IPv4 or IPv6 address with a port, or empty', () => {
  assert.deepEqual(read('127.0.0.1:10256'), { address: parseAddress('127.0.0.1'), port: 10256 })
  assert.deepEqual(read('[::1]:80'), { address: parseAddress('::1'), port: 80 })
  assert.equal(read(''), undefined)
  for (const text of ['127.0.0.1', 'localhost:10256', ':10256', '::1:80', '127.0.0.1:0', '127.0.0.1:65536'])
    assert.throws(() => read(text), Fatal, text)
})
