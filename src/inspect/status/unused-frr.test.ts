import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { clusterOf } from '../source/index.ts'
import { statusOf } from './index.ts'

const namespace = 'metallb-system'
const OF_CHART = { 'app.kubernetes.io/instance': 'metallb' }
const NODE = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'node1' } }
const PEER = {
  apiVersion: 'metallb.io/v1beta2',
  kind: 'BGPPeer',
  metadata: { name: 'router', namespace },
  spec: { myASN: 64500, peerASN: 64501, peerAddress: '192.0.2.1' },
}
const FRR_K8S = podOf('frr-k8s', { name: 'frr' })
const OF_SPEAKER = { metadata: { name: 'metallb-node1' } }
const OF_USER = { metadata: { name: 'uplink' } }

function podOf(component: string, container: object, labels = {}) {
  const metadata = { name: component, namespace, labels: { app: 'metallb', component, ...labels } }
  return { apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName: 'node1', containers: [container] } }
}

function speaker(mode: string, labels: object = OF_CHART) {
  return podOf('speaker', { name: 'speaker', env: [{ name: 'METALLB_BGP_TYPE', value: mode }] }, labels)
}

const CASES: [name: string, objects: KubeObject[], frrConfigurations: KubeObject[] | undefined, note?: RegExp][] = [
  ['FRR mode', [speaker('frr')], undefined, /needs FRR: .*speaker\.frr\.enabled=false$/],
  ['FRR mode from manifests', [speaker('frr', {})], undefined, /manifests of native mode/],
  ['frr-k8s', [speaker('frr-k8s'), FRR_K8S], [OF_SPEAKER], /needs frr-k8s: .*frrk8s\.enabled=false$/],
  ['native mode', [speaker('native')], []],
  ['a BGPPeer', [speaker('frr'), PEER], []],
  ["an FRRConfiguration of the user's", [speaker('frr-k8s'), FRR_K8S], [OF_SPEAKER, OF_USER]],
  ['FRRConfigurations that are not known', [speaker('frr-k8s'), FRR_K8S], undefined],
  ['an frr-k8s that was installed separately', [speaker('frr-k8s')], [OF_SPEAKER]],
]
for (const [name, objects, frrConfigurations, expected] of CASES)
  test(`with ${name}, status ${expected ? 'says how to remove FRR' : 'does not call FRR unused'}`, () => {
    const cluster = clusterOf([NODE, ...objects], namespace)
    const { notes } = statusOf({ cluster, frrConfigurations }, { hash: sha256 }).summary
    assert.match(notes.find(({ code }) => code === 'frrUnused')?.summary ?? '', expected ?? /^$/)
  })
