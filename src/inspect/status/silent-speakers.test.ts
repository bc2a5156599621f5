import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sha256 } from '../../adapters/system/hash.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { KubeError } from '../../ports/index.ts'
import { aView } from '../../testing/inspect/diagnosis.ts'
import { FakeLiveCluster } from '../../testing/inspect/fake-live-cluster.ts'
import { advertisement, announcement, node, pod, pool, service } from '../../testing/kubernetes/cluster-objects.ts'
import { listCluster } from '../source/index.ts'
import { observe, statusOf } from './index.ts'

const namesOf = (count: number) => Array.from({ length: count }, (_, index) => `n${10 + index}`)
const THREE = namesOf(3)
const WITHOUT_N12 = ['n10', 'n11']
const TIMEOUT = new KubeError('NETWORK', 'no answer')

/** The speakers in `errors` give no answer, and the others see `members`. */
async function problemsOf(
  names: string[],
  members: string[] | undefined,
  errors: Record<string, KubeError>,
  ...objects: KubeObject[]
) {
  const live = new FakeLiveCluster([pod('controller', 'controller'), pool('lan', ['192.0.2.0/28']), advertisement])
  for (const name of names) live.put(node(name), pod('speaker', name, { phase: 'Running' }, { nodeName: name }))
  live.put(...objects)
  live.podAnswer = ({ name }) => (errors[name] ? Promise.reject(errors[name]) : aView(name, { speaker: { members } }))
  const listing = listCluster(live.kube, { namespace: live.namespace }, [], 'status')
  const { problems } = statusOf(await observe(live, listing), { hash: sha256 })
  return problems.map(({ status, code, nodes }) => `${status} ${code} ${nodes}`)
}

test('a speaker that does not answer, and that the others do not hear, is a failure', async () =>
  assert.deepEqual(await problemsOf(THREE, WITHOUT_N12, { n12: TIMEOUT }), ['fail speakerLost n12']))

test('the status that it has left does not make it a second owner', async () => {
  const web = [service('web', '192.0.2.1'), ...['n10', 'n12'].map(name => announcement('ServiceL2Status', 'web', name))]
  assert.deepEqual(await problemsOf(THREE, WITHOUT_N12, { n12: TIMEOUT }, ...web), ['fail speakerLost n12'])
  assert.deepEqual(await problemsOf(THREE, THREE, {}, ...web), ['fail twoOwners n10,n12'])
})

test('it is named in a large cluster too, where it is not queried', async () => {
  const names = namesOf(30)
  const members = names.filter(name => name !== 'n25')
  assert.deepEqual(await problemsOf(names, members, {}), ['fail speakerLost n25'])
})

test('it is a warning if the others hear it, or run without memberlist', async () => {
  assert.deepEqual(await problemsOf(THREE, THREE, { n12: TIMEOUT }), ['warn speakerSilent n12'])
  assert.deepEqual(await problemsOf(THREE, undefined, { n12: TIMEOUT }), ['warn speakerSilent n12'])
})

test('a speaker that refuses the query is not silent', async () =>
  assert.deepEqual(await problemsOf(THREE, THREE, { n12: new KubeError('NOT_FOUND', '404') }), []))

test('the silence of all speakers is no problem', async () =>
  assert.deepEqual(await problemsOf(THREE, THREE, { n10: TIMEOUT, n11: TIMEOUT, n12: TIMEOUT }), []))
