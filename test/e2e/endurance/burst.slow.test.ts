/** Busy is not dead: a burst of events ends no speaker. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as sleep } from 'node:timers/promises'
import { endpointSlices, nodes, services } from '../../../src/api/index.ts'
import { EXCLUDE_LABEL } from '../../../src/core/kubernetes/service.ts'
import { type Lab, startLab, waitFor } from '../../../src/lab/index.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { layer2Yaml } from '../../framework/workloads/index.ts'

const SERVICES = 3000
const NODES = 500
const SLOW_MS = 900_000
const POOL = layer2Yaml('large', '10.200.0.0/20')

async function createService({ kube }: Lab, name: string): Promise<void> {
  const metadata = { name, namespace: 'default', labels: { 'kubernetes.io/service-name': name } }
  const spec = { type: 'LoadBalancer', allocateLoadBalancerNodePorts: false, ports: [{ port: 80 }] }
  const slice = { metadata, addressType: 'IPv4', endpoints: [{ addresses: ['10.244.1.9'], nodeName: 'node1' }] }
  await Promise.all([kube.create(services, { metadata, spec }), kube.create(endpointSlices, slice)])
}

test(`a speaker with ${SERVICES} Services follows ${NODES} new Nodes`, { skip: whyNoLab() ?? false }, async t => {
  const lab = await startLab({ name: 'burst', nodes: 1 })
  t.after(() => lab.close())
  const hasLogged = async (text: string) => {
    await sleep(500) // the log has megabytes
    assert.ok(lab.pid('speaker-node1'), `the speaker has ended: ${lab.logs('speaker-node1').slice(-200)}`)
    return lab.logs('speaker-node1').includes(text)
  }
  await lab.apply(POOL)
  await lab.inBulk(async () => {
    for (let n = 1; n <= SERVICES; n++) await createService(lab, `web-${n}`)
    await waitFor(() => hasLogged(`"service":"default/web-${SERVICES}"`), 'the last announcement', SLOW_MS)
    // The events arrive at once, however slow the API server is.
    process.kill(lab.pid('speaker-node1')!, 'SIGSTOP')
    for (let n = 1; n <= NODES; n++) await lab.kube.create(nodes, { metadata: { name: `further-${n}` } })
    process.kill(lab.pid('speaker-node1')!, 'SIGCONT')
    await createService(lab, 'late')
    await waitFor(() => hasLogged('"service":"default/late"'), 'a further announcement', SLOW_MS)
    await lab.kube.patch(
      nodes,
      { name: 'node1' },
      { type: 'merge', body: { metadata: { labels: { [EXCLUDE_LABEL]: '' } } } },
    )
    await waitFor(() => hasLogged('serviceWithdrawn'), 'the speaker to see the last change of a Node', SLOW_MS)
  })
})
