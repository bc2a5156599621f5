import assert from 'node:assert/strict'
import { test } from 'node:test'
import { formatAddress } from '../../../core/ip/index.ts'
import { usedRanges } from './used-ranges.ts'

test('nodes, pods, service networks and cluster IPs outside of them use addresses', () => {
  const node = {
    metadata: { name: 'n1' },
    spec: { podCIDRs: ['10.244.1.0/24', 'nonsense'] },
    status: {
      addresses: [
        { type: 'InternalIP', address: '192.0.2.11' },
        { type: 'Hostname', address: 'n1' },
      ],
    },
  }
  const service = (name: string, ...clusterIPs: string[]) => ({
    metadata: { namespace: 'default', name },
    spec: { clusterIPs },
  })
  const found = usedRanges({
    nodes: [node],
    serviceCidrs: [{ metadata: { name: 'kubernetes' }, spec: { cidrs: ['10.96.0.0/12'] } }],
    services: [service('inside', '10.96.0.1'), service('outside', '172.20.0.1'), service('headless', 'None')],
  })
  const text = (family: 'ipv4' | 'ipv6', value: bigint) => formatAddress({ family, value })
  assert.deepEqual(
    found.map(({ range: { family, first, last }, by }) => [text(family, first), text(family, last), by]),
    [
      ['192.0.2.11', '192.0.2.11', 'node n1'],
      ['10.244.1.0', '10.244.1.255', 'pods of node n1'],
      ['10.96.0.0', '10.111.255.255', 'cluster IPs, ServiceCIDR kubernetes'],
      ['172.20.0.1', '172.20.0.1', 'cluster IP of Service default/outside'],
    ],
  )
})
