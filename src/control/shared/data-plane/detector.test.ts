import assert from 'node:assert/strict'
import { test } from 'node:test'
import { parseAddress } from '../../../core/ip/index.ts'
import { FakeClock } from '../../../testing/system/fake-clock.ts'
import { DataPlaneDetector, type DataPlaneOptions } from './detector.ts'

interface Node {
  interface?: string
  /** The body for each path that is served. */
  serves: Record<string, string>
  netfilter?: DataPlaneOptions['netfilter']
}

const WITHOUT_METRICS = { '/healthz': '{"lastUpdated":"2026","nodeEligible":true}' }
const KUBE_PROXY = { ...WITHOUT_METRICS, '/proxyMode': 'nftables' }
const CILIUM = { '/healthz': '{"lastUpdated": "2026"}' }
const USED_RULES = { hasKubeProxyRules: () => true, hasTranslatedConnection: async () => true }
const UNUSED_RULES = { ...USED_RULES, hasTranslatedConnection: async () => false }

/** Returns a function that lets some minutes pass, and gives the kind of data plane. */
function detect(node: Node) {
  const clock = new FakeClock()
  const detector = new DataPlaneDetector({
    healthPort: { address: parseAddress('127.0.0.1')!, port: 10256 },
    get: async (_, path) => {
      const body = node.serves[path]
      return body === undefined ? { error: 'refused', code: 'ECONNREFUSED' } : { status: 200, body }
    },
    hasInterface: name => name === node.interface,
    netfilter: node.netfilter,
    clock,
  })
  detector.start()
  return async (minutes: number) => {
    await clock.advanceAsync(minutes * 60_000, 10_000)
    return detector.current().kind
  }
}

const CASES: [string, Node, string][] = [
  ['kube-proxy', { serves: KUBE_PROXY }, 'netfilter'],
  ['a closed metrics port', { serves: WITHOUT_METRICS }, 'netfilter'],
  ['a closed health port', { serves: { '/proxyMode': 'iptables' } }, 'netfilter'],
  ['rules alone', { serves: {}, netfilter: UNUSED_RULES }, 'netfilter'],
  ['no evidence', { serves: {} }, 'unknown'],
  ['another program on the metrics port', { serves: { '/proxyMode': 'not found' } }, 'unknown'],
  ['IPVS', { interface: 'kube-ipvs0', serves: KUBE_PROXY, netfilter: USED_RULES }, 'ipvs'],
  ['Felix on the health port', { interface: 'bpfin.cali', serves: WITHOUT_METRICS }, 'replaced'],
  ['OVN-Kubernetes', { interface: 'ovn-k8s-mp0', serves: {} }, 'replaced'],
  ['Cilium and kube-proxy', { interface: 'cilium_host', serves: KUBE_PROXY, netfilter: USED_RULES }, 'netfilter'],
  ['Cilium and a closed metrics port', { interface: 'cilium_host', serves: WITHOUT_METRICS }, 'netfilter'],
  ['Cilium before kube-proxy', { interface: 'cilium_host', serves: KUBE_PROXY, netfilter: UNUSED_RULES }, 'unknown'],
  ['Cilium and leftover rules', { interface: 'cilium_host', serves: CILIUM, netfilter: USED_RULES }, 'unknown'],
]

for (const [name, node, kind] of CASES)
  test(`with ${name} the data plane is ${kind}`, async () => assert.equal(await detect(node)(1), kind))

test('kube-proxy is remembered during a restart, but not for good', async () => {
  const node: Node = { interface: 'cilium_host', serves: KUBE_PROXY }
  const kindAfter = detect(node)
  await kindAfter(1)
  node.serves = {}
  assert.deepEqual([await kindAfter(9), await kindAfter(2)], ['netfilter', 'unknown'])
})

test('kube-proxy is forgotten at once when Cilium is installed in its place', async () => {
  const node: Node = { serves: KUBE_PROXY }
  const kindAfter = detect(node)
  await kindAfter(1)
  node.serves = CILIUM
  node.interface = 'cilium_host'
  assert.equal(await kindAfter(1), 'unknown')
})
