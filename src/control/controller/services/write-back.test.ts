import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ServiceResource } from '../../../api/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import { withResult } from './write-back.ts'

type Ingress = NonNullable<NonNullable<NonNullable<ServiceResource['status']>['loadBalancer']>['ingress']>

const vip = { ip: '10.0.0.1', ipMode: 'VIP', ports: [{ port: 80, protocol: 'TCP' }] }
const host = { hostname: 'lb.example' }

const cases: [name: string, before: Ingress, addresses: string[], after: Ingress | undefined][] = [
  ['with the same addresses nothing changes', [host, vip], ['10.0.0.1'], [host, vip]],
  ['the same address, written differently', [{ ip: 'FD00:0::1' }], ['fd00::1'], [{ ip: 'FD00:0::1' }]],
  ['an added entry has only ip', [vip], ['10.0.0.1', 'fd00::1'], [vip, { ip: 'fd00::1' }]],
  ['another order keeps the entries', [{ ip: 'fd00::1' }, vip], ['10.0.0.1', 'fd00::1'], [vip, { ip: 'fd00::1' }]],
  [
    'if an address is replaced, entries with a hostname are removed too',
    [host, vip],
    ['10.0.0.2'],
    [{ ip: '10.0.0.2' }],
  ],
  ['without addresses the status is empty', [host, vip], [], undefined],
]

for (const [name, ingress, addresses, after] of cases)
  test(name, () => {
    const metadata = { name: 'a', annotations: { other: 'x' } }
    const conditions = [{ type: 'x', status: 'True', reason: '', message: '', lastTransitionTime: '' }]
    const resource = { metadata, status: { loadBalancer: { ingress }, conditions } }
    const untouched = structuredClone(resource)
    const written = withResult(
      resource,
      addresses.map(text => parseAddress(text)!),
    )
    assert.deepEqual(written.status, { loadBalancer: after ? { ingress: after } : {}, conditions })
    assert.deepEqual(written.metadata, metadata)
    assert.deepEqual(resource, untouched)
  })
