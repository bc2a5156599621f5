import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ip, service } from '../../../testing/speaker/probing-node.ts'
import type { HttpGet } from '../../shared/data-plane/index.ts'
import { queryProxy } from './proxy.ts'

type HttpResult = Awaited<ReturnType<HttpGet>>

const local = { ...service, spec: { ...service.spec, externalTrafficPolicy: 'Local', healthCheckNodePort: 31000 } }
const node = { metadata: { name: 'n1' }, status: { addresses: [{ type: 'InternalIP', address: '192.0.2.1' }] } }
const counting = (count: number) => ({ status: count > 0 ? 200 : 503, body: `{"localEndpoints": ${count}}` })

function ask(health: HttpResult, own: HttpResult = counting(1)) {
  const get = async ({ port }: { port: number }) => (port === 31000 ? own : health)
  const healthPort = { address: ip('127.0.0.1'), port: 10256 }
  return queryProxy({ service: local, endpointSlices: [] }, { get, healthPort, ownNode: () => node })
}

test('a kube-proxy that hangs is told from one that is not there', async () => {
  assert.equal((await ask({ error: 'no answer' })).proxyProblem?.isAbsent, false)
  assert.equal((await ask({ error: 'refused', code: 'ECONNREFUSED' })).proxyProblem?.isAbsent, true)
})

test("a healthy kube-proxy may not know the node's endpoints", async () => {
  assert.deepEqual(await ask({ status: 200, body: '' }), {})
  assert.deepEqual(await ask({ status: 200, body: '' }, counting(0)), { proxyKnowsNoEndpoint: true })
})

test('a kube-proxy that has not found its Node answers at the loopback address', async () => {
  const healthPort = { address: ip('127.0.0.1'), port: 10256 }
  const get: HttpGet = async ({ address, port }) => {
    if (address !== healthPort.address) return { error: 'refused', code: 'ECONNREFUSED' }
    return port === 31000 ? counting(0) : { status: 200, body: '' }
  }
  const answer = await queryProxy({ service: local, endpointSlices: [] }, { get, healthPort, ownNode: () => node })
  assert.deepEqual(answer, { proxyKnowsNoEndpoint: true })
})
