/** Nodes lose their link-local address while a Service has an IPv6 address. */
import { test } from 'node:test'
import { startLab, waitFor } from '../../../src/lab/index.ts'
import { metallbctlOnNode, sh } from '../../framework/lab/commands.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const ADDRESS = 'fd00:192:168:10::200'
const FLUSH = 'ip -6 address flush dev eth0 scope link'

test('the address goes to a node that can do NDP, and status fails if none can', {
  skip: whyNoLab() ?? false,
}, async t => {
  const lab = await startLab({ name: 'withoutndp', nodes: 2 })
  t.after(() => lab.close())
  const answers = (node: string) => waitFor(async () => (await lab.owner(ADDRESS)) === node, `${node} to answer`)
  await lab.apply(layer2Yaml('lan', `${ADDRESS}/128`) + podYaml('web', 'web', 'node1'))
  await lab.apply(serviceYaml('web', 'web', 'ipFamilies: [IPv6]'))
  await answers('node2')

  await sh(lab.node(2), FLUSH)
  await answers('node1')
  await sh(lab.client, `curl -sSf --max-time 5 --retry 5 --retry-all-errors 'http://[${ADDRESS}]'`)

  await sh(lab.node(1), FLUSH)
  await waitFor(async () => {
    const { code, text } = await metallbctlOnNode(lab, ['status'])
    return code !== 0 && text.replace(/\s+/g, ' ').includes('has no link-local address')
  }, 'status to fail')

  await sh(lab.node(1), 'ip address add fe80::11/64 dev eth0')
  await answers('node1')
})
