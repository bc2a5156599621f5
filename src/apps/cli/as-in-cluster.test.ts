/** Commands judge files as a cluster would, which has Nodes and Namespaces and fills in defaults. */
import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { captureOutput } from '../../testing/system/captured-output.ts'
import { planCommand } from './plan/command.ts'
import { validateCommand } from './validate/command.ts'

const dir = mkdtempSync(join(tmpdir(), 'as-in-cluster-'))
after(() => rmSync(dir, { recursive: true }))

async function run(command: typeof planCommand, objects: readonly string[], ...flags: string[]) {
  const file = join(dir, 'in.yaml')
  writeFileSync(file, objects.join('\n---\n'))
  const { code, out, err } = await captureOutput(() => command(['-f', file, ...flags]))
  return { code, text: err + out }
}

const kindOf =
  (apiVersion: string, kind: string) =>
  (name: string, spec = '') =>
    `{apiVersion: ${apiVersion}, kind: ${kind}, metadata: {name: ${name}}, spec: {${spec}}}`
const pool = kindOf('metallb.io/v1beta1', 'IPAddressPool')
const advertisement = kindOf('metallb.io/v1beta1', 'BGPAdvertisement')
const namespace = kindOf('v1', 'Namespace')
const peer = (name: string, spec = '') =>
  kindOf('metallb.io/v1beta2', 'BGPPeer')(name, `myASN: 1, peerASN: 1, peerAddress: 198.51.100.1, ${spec}`)
const service = (metadata: string, spec = '') =>
  kindOf('v1', 'Service')(`web, ${metadata}`, `type: LoadBalancer, ports: [{port: 80}], ${spec}`)
const on = (label: string) => `nodeSelectors: [{matchLabels: {${label}}}]`

const NODES = ['a', 'b'].map(name => kindOf('v1', 'Node')(`${name}, labels: {rack: ${name}}`))
const LAN = [
  pool('lan', 'addresses: [192.0.2.10-192.0.2.19, "2001:db8::10-2001:db8::19"]'),
  kindOf('metallb.io/v1beta1', 'L2Advertisement')('all'),
]

for (const nodes of [[], NODES]) {
  test(`peers for two racks are valid, with ${nodes.length} Nodes`, async () => {
    const peers = [peer('a', `routerID: 1.1.1.1, ${on('rack: a')}`), peer('b', `routerID: 2.2.2.2, ${on('rack: b')}`)]
    const { text } = await run(validateCommand, [...peers, ...nodes], '--bgp-mode=frr-k8s')
    assert.match(text, /^valid: .* 0 warnings\n$/)
  })

  test(`two local preferences for all nodes are not valid, with ${nodes.length} Nodes`, async () => {
    const objects = [...LAN, advertisement('a', 'localPref: 120'), advertisement('b', 'localPref: 180'), ...nodes]
    for (const command of [validateCommand, planCommand]) {
      const { code, text } = await run(command, objects)
      assert.equal(code, 1)
      assert.match(text, /invalid local preference 180/)
      assert.doesNotMatch(text, /assumed/)
    }
  })

  test(`a duplicate session gets a warning, with ${nodes.length} Nodes`, async () => {
    assert.match((await run(validateCommand, [peer('a'), peer('b'), ...nodes])).text, /BGPPeer a has the same address/)
  })
}

test('a conflict that depends on the labels of unknown Nodes is stated', async () => {
  const first = [...LAN, peer('tor'), advertisement('a', `localPref: 120, ${on('rack: a')}`)]
  for (const command of [validateCommand, planCommand]) {
    const { code, text } = await run(command, [...first, advertisement('b', on('zone: east'))])
    assert.equal(code, 0)
    assert.match(text, /BGPAdvertisements a and b are assumed to select different nodes/)
  }
  const { text } = await run(validateCommand, [...first, advertisement('b')])
  assert.match(text, /note: .* BGPAdvertisements a and b are assumed to match some node\ninvalid/)
})

const shopPool = (label: string) =>
  pool('shop', `addresses: [192.0.2.20/32], serviceAllocation: {namespaceSelectors: [{matchLabels: {${label}}}]}`)

for (const names of [['shop'], ['other'], []])
  test(`a namespace has its name as a label, in files with the Namespaces [${names}]`, async () => {
    const namespaces = names.map(name => namespace(name))
    const objects = [...LAN, shopPool('kubernetes.io/metadata.name: shop'), service('namespace: shop'), ...namespaces]
    assert.match((await run(planCommand, objects)).text, /shop\/web: 192.0.2.20 from pool shop/)
    assert.match((await run(validateCommand, objects)).text, /^valid: .* 0 warnings\n$/)
  })

test('other labels of a Namespace that is left out are an assumption, and no warning', async () => {
  for (const command of [validateCommand, planCommand]) {
    const { text } = await run(command, [...LAN, shopPool('team: shop'), service('namespace: shop')])
    assert.match(text, /Namespace shop is not in the files: it is assumed to have no label team/)
    assert.doesNotMatch(text, /warning:/)
  }
})

const FAMILIES: [spec: string, request: string, serviceCidrs: string, addresses: string][] = [
  ['ipFamilyPolicy: PreferDualStack', '192.0.2.15,2001:db8::15', '', '192.0.2.15, 2001:db8::15'],
  ['ipFamilyPolicy: PreferDualStack', '', '', '192.0.2.10, 2001:db8::10'],
  ['ipFamilyPolicy: PreferDualStack', '', '10.96.0.0/16', '192.0.2.10'],
  ['ipFamilyPolicy: RequireDualStack, ipFamilies: [IPv4]', '', '', '192.0.2.10, 2001:db8::10'],
  ['ipFamilyPolicy: RequireDualStack, clusterIP: 10.96.0.9', '', '', '192.0.2.10, 2001:db8::10'],
  ['', '2001:db8::15', '', '2001:db8::15'],
  ['', '2001:db8::15', '10.96.0.0/16, "fd00::/112"', 'none'],
  ['', '192.0.2.15,2001:db8::15', '', 'none'],
  ['', '', '"fd00::/112", 10.96.0.0/16', '2001:db8::10'],
]
for (const [spec, request, cidrs, addresses] of FAMILIES)
  test(`a Service {${spec}} that requests [${request}] with ServiceCIDRs [${cidrs}] gets ${addresses}`, async () => {
    const ranges = cidrs ? [kindOf('networking.k8s.io/v1', 'ServiceCIDR')('kubernetes', `cidrs: [${cidrs}]`)] : []
    const web = service(`annotations: {metallb.io/loadBalancerIPs: "${request}"}`, spec)
    const { text } = await run(planCommand, [...LAN, web, ...ranges])
    assert.equal(text.match(/^Service default\/web: (.*?)( from pool lan)?$/m)?.[1], addresses)
  })

test('two families without a dual-stack policy are not valid', async () => {
  const { text } = await run(validateCommand, [...LAN, service('', 'ipFamilies: [IPv4, IPv6]')])
  assert.match(text, /error: Service web spec.ipFamilies: two families need ipFamilyPolicy/)
})

test('validate checks the Services of the class that --lb-class or the Pod of the controller has', async () => {
  const objects = [...LAN, service('', 'loadBalancerClass: blue, loadBalancerIP: 203.0.113.1')]
  const controller = kindOf('v1', 'Pod')(
    'controller, namespace: metallb-system, labels: {app: metallb, component: controller}',
    'containers: [{args: [--lb-class=blue]}]',
  )
  assert.match((await run(validateCommand, objects)).text, /0 warnings/)
  assert.match((await run(validateCommand, objects, '--lb-class=blue')).text, /gets no address/)
  assert.match((await run(validateCommand, [...objects, controller])).text, /gets no address/)
})

test('new Services get their addresses in the order of the files', async () => {
  const { text } = await run(planCommand, [...LAN, service('namespace: shop'), service('namespace: mail')])
  assert.match(text, /mail\/web: 192.0.2.11 .*shop\/web: 192.0.2.10 /s)
})

const AS_NUMBERS: [written: string, advice: RegExp][] = [
  ['65001.10', /write myASN: 4259905546\n/],
  ['65001.1', /write myASN: 4259905537\n/],
  ['"1.0"', /write myASN: 65536\n/],
  ['65536.1', /must be a whole number, not a fraction/],
]
for (const [written, advice] of AS_NUMBERS)
  test(`the AS number ${written} is refused`, async () => {
    const { text } = await run(validateCommand, [peer('tor').replace('myASN: 1', `myASN: ${written}`)])
    assert.match(text, advice)
    assert.match(text, /invalid: 1 error/)
  })
