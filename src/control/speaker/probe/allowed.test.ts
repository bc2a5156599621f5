import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { EndpointSliceResource, NodeResource } from '../../../api/index.ts'
import { unknownEndpoints } from './allowed.ts'

const NODE: NodeResource = {
  metadata: { name: 'n1' },
  spec: { podCIDRs: ['10.244.0.0/24'] },
  status: { addresses: [{ type: 'InternalIP', address: '192.0.2.1' }] },
}
const ready = (...addresses: string[]) => ({ addresses })

const CASES: [name: string, endpoints: EndpointSliceResource['endpoints'], unknown: string[], allowed?: string[]][] = [
  ['a Pod and a node', [ready('10.244.0.5'), ready('192.0.2.1')], []],
  ['a neighbor of the node, twice', [ready('192.0.2.2'), ready('192.0.2.2')], ['192.0.2.2']],
  ['the second address of a Pod', [ready('10.244.0.5', '203.0.113.9')], ['203.0.113.9']],
  ['a host name, even if it is allowed', [ready('db.example')], ['db.example'], ['db.example']],
  ['an allowed address in another spelling', [ready('2001:DB8::1')], [], ['2001:db8:0::1']],
  ['an endpoint that gets no traffic', [{ addresses: ['203.0.113.9'], conditions: { ready: false } }], []],
]
for (const [name, endpoints, unknown, allowed] of CASES)
  test(`a probe ${unknown.length > 0 ? 'must not connect to' : 'is not held up by'} ${name}`, () => {
    assert.deepEqual(unknownEndpoints([{ metadata: { name: 'web' }, endpoints }], [NODE], allowed), unknown)
  })
