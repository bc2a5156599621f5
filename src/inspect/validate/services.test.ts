import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { ServiceResource } from '../../api/index.ts'
import { poolOf } from '../../testing/controller/service-setup.ts'
import { clusterOf } from '../source/index.ts'
import { serviceProblems } from './services.ts'

const config = { pools: [poolOf('lan', ['192.0.2.0/24'])], l2Advertisements: [] }
const manifest = (name: string, annotations: Record<string, string>): ServiceResource => ({
  apiVersion: 'v1',
  kind: 'Service',
  metadata: { namespace: 'd', name, annotations },
  spec: { type: 'LoadBalancer', ports: [{ port: 53 }] },
})
const warningsOf = (...services: ServiceResource[]) =>
  serviceProblems(clusterOf(services, ''), config, [], '').map(one => one.message)

test('Services with one sharing key that cannot share get a warning', () => {
  const key = { 'metallb.io/allow-shared-ip': 'dns' }
  assert.deepEqual(warningsOf(manifest('a', key), manifest('b', key)), [
    'd/a has the same sharing key but another address, 192.0.2.0: both have port TCP/53',
  ])
})

test('a backup gets a warning only for an address that does not come back', () => {
  const backup = (name: string, ip: string) => manifest(name, { 'controller.metallb.io/last-ips': `d/${name}=${ip}` })
  assert.deepEqual(warningsOf(backup('a', '10.0.0.1'), backup('b', '192.0.2.0')), [
    'the service last had 10.0.0.1, which is in no pool',
  ])
})
