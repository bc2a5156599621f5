import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer as httpServer } from 'node:http'
import { createServer as httpsServer } from 'node:https'
import { type AddressInfo, createServer, type Server } from 'node:net'
import { type TestContext, test } from 'node:test'
import { systemPortProbe } from '../../../src/adapters/system/port-probe.ts'
import { parseAddress } from '../../../src/core/ip/index.ts'
import { createPki } from '../../../src/lab/apiserver/index.ts'
import { waitFor } from '../../../src/lab/index.ts'
import type { PortAnswer, ProbedPort } from '../../../src/ports/index.ts'

async function listen(t: TestContext, server: Server): Promise<number> {
  await once(server.listen(0, '127.0.0.1'), 'listening')
  t.after(() => server.close())
  return (server.address() as AddressInfo).port
}

function probe(t: TestContext, port: number, protocol: ProbedPort['protocol']): PortAnswer[] {
  const answers: PortAnswer[] = []
  t.after(systemPortProbe({ address: parseAddress('127.0.0.1')!, port, protocol }, answer => answers.push(answer)))
  return answers
}

test('a TLS server responds, and sees a complete handshake and no request', async t => {
  const { serving } = await createPki(['192.0.2.1'])
  const server = httpsServer({ cert: serving.certPem, key: serving.keyPem })
  const seen: string[] = []
  for (const event of ['secureConnection', 'tlsClientError', 'request']) server.on(event, () => seen.push(event))
  const answers = probe(t, await listen(t, server), 'tls')
  await waitFor(() => answers.includes('responded'), 'the response')
  assert.deepEqual(seen, ['secureConnection'])
})

for (const protocol of ['http', 'tls'] as const)
  test(`by ${protocol}, an error is a response, a mute server only accepts, and a closed port refuses`, async t => {
    const mute = createServer(socket => socket.on('error', () => {}).resume())
    const mutePort = await listen(t, mute)
    const ofMute = probe(t, mutePort, protocol)
    const unhealthy = httpServer((_, response) => response.writeHead(503).end())
    const ofUnhealthy = probe(t, await listen(t, unhealthy), protocol)
    await waitFor(() => ofUnhealthy.includes('responded'), 'the response')
    await waitFor(() => ofMute.length > 0, 'the connection to the mute server')
    mute.close()
    const ofClosed = probe(t, mutePort, protocol)
    await waitFor(() => ofClosed.length > 0, 'the refusal')
    assert.deepEqual([ofMute, ofClosed], [['accepted'], ['refused']])
  })
