import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { PodResource } from '../../api/index.ts'
import { type KubeApi, KubeError } from '../../ports/index.ts'
import { installationIn, installationsBeside } from './installation.ts'

/** A cluster with speakers in these namespaces, labelled as by the Helm chart. */
const cluster = (...namespaces: string[]) => {
  const list = async (_: unknown, { labelSelector = '' } = {}): Promise<PodResource[]> =>
    labelSelector.startsWith('app.') ? namespaces.map(namespace => ({ metadata: { namespace, name: 'speaker' } })) : []
  return { list } as Pick<KubeApi, 'list'>
}

test('the namespace of MetalLB is the given one, else where speakers run', async () => {
  assert.equal(await installationIn('lb', cluster('other')), 'lb')
  assert.equal(await installationIn(undefined, cluster('lb')), 'lb')
  assert.equal(await installationIn(undefined, cluster('a', 'metallb-system')), 'metallb-system')
  assert.equal(await installationIn(undefined, cluster()), 'metallb-system')
  assert.equal(await installationIn(undefined), 'metallb-system')
})

test('a user who may not list all Pods gets the usual namespace', async () => {
  const list = () => Promise.reject(new KubeError('FORBIDDEN', 'no'))
  assert.equal(await installationIn(undefined, { list }), 'metallb-system')
})

test('another installation counts if it handles the same Services', async () => {
  const speaker = (namespace: string, args: string[] = []): PodResource => ({
    metadata: { namespace, name: 'speaker', labels: { app: 'metallb', component: 'speaker' } },
    spec: { containers: [{ args }] },
  })
  const foreign = { metadata: { namespace: 'audio', name: 'box', labels: { component: 'speaker' } } }
  const all = [speaker('metallb-system'), speaker('old'), speaker('edge', ['--lb-class=edge']), foreign]
  const list = async (_: unknown, { labelSelector = '' } = {}) => (labelSelector.startsWith('app.') ? [] : all)
  assert.deepEqual(await installationsBeside('metallb-system', { list } as Pick<KubeApi, 'list'>), ['old'])
})

test('among several namespaces with speakers, the first by name is taken', async () => {
  assert.equal(await installationIn(undefined, cluster('west', 'east')), 'east')
})
