/** How `npm run deploy` reads upstream's installations. test/cluster/install/deploy-switch.test.ts switches them. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parse } from 'yaml'
import type { Cluster } from '../../../tools/deploy/cluster.ts'
import { defaultArgs } from '../../../tools/deploy/helm.ts'
import { isSubchart } from '../../../tools/deploy/installed.ts'
import { isOwn, manifestsFor, obstacleIn } from '../../../tools/deploy/manifests.ts'
import { findRunning, isWorkload, managerOf, type Running } from '../../../tools/deploy/running.ts'
import { leftAlone } from '../../../tools/deploy/switch.ts'
import { needsUpstream, readUpstream } from '../../framework/upstream-files.ts'

const ADDITIONS = {
  images: { registry: 'example.com:5000', tag: '1-deploy.abc' },
  speakerArgs: [],
  pullSecret: 'login',
  nodeCount: 3,
}

function upstream(...file: Parameters<typeof readUpstream>): Running {
  const documents = readUpstream(...file).split(/^---$/m)
  return findRunning(documents.filter(text => /^kind: (Deployment|DaemonSet)/m.test(text)).map(text => parse(text)))!
}

describe("upstream's installations", needsUpstream(), () => {
  test('a Helm release keeps its BGP mode', () => {
    const argsFor = (version: string, values = {}) => {
      const { bgpMode } = upstream('chart-rendered.yaml', version)
      return defaultArgs(values, { highAvailability: false, bgpMode }, 3).join(' ')
    }
    assert.match(argsFor('0.14.9'), /highAvailability=false .*frrk8s.enabled=false .*speaker.frr.enabled=true$/)
    assert.match(argsFor('0.16.2'), /frrk8s.enabled=true$/)
    assert.match(argsFor('0.16.2', { frrk8s: { external: true } }), /frrk8s.enabled=false$/)
  })

  test('a parent chart is recognized, even if its name is metallb', async () => {
    const manifest = readUpstream('chart-rendered.yaml')
    assert.equal(await isSubchart({ release: 'lb', helm: async () => manifest }), false)
    const wrapped = manifest.replaceAll('# Source: ', '# Source: metallb/charts/')
    assert.equal(await isSubchart({ release: 'lb', helm: async () => wrapped }), true)
  })

  test("manifests keep the user's settings, and a later run changes only the images", () => {
    const running = upstream('metallb-native.yaml', '0.14.9')
    const pod = running.main.spec.template.spec
    const own = { env: [{ name: 'METALLB_ML_BIND_PORT', value: '7000' }], resources: { limits: { memory: '1Gi' } } }
    pod.nodeSelector = { edge: 'true' }
    Object.assign(pod.containers[0]!, own).args!.push('--lb-class=lan')
    const objects = manifestsFor(running, ADDITIONS)
    assert.ok(!objects.some(({ metadata }) => metadata.name === 'metallb-excludel2'))
    const switched = findRunning(objects.filter(isWorkload))!
    const { spec } = switched.main.spec.template
    assert.deepEqual(spec.containers[0]!.args, ['--port=9120', '--log-level=info', '--lb-class=lan'])
    assert.partialDeepStrictEqual(spec, { nodeSelector: { edge: 'true' }, containers: [own] })
    assert.deepEqual([isOwn(running), isOwn(switched), switched.images], [false, true, ADDITIONS.images])
    const later = manifestsFor(switched, { ...ADDITIONS, images: { ...ADDITIONS.images, tag: '2-deploy.abc' } })
    assert.deepEqual(
      JSON.parse(JSON.stringify(later).replaceAll(':2-deploy', ':1-deploy')),
      JSON.parse(JSON.stringify(objects)),
    )
  })

  for (const mode of ['frr', 'frr-k8s'] as const)
    test(`manifests keep ${mode} mode, and no placeholder image remains`, () => {
      const running = upstream(`metallb-${mode}.yaml`)
      assert.equal(obstacleIn(running), undefined)
      const workloads = manifestsFor(running, ADDITIONS).filter(isWorkload)
      assert.equal(findRunning(workloads)!.bgpMode, mode)
      assert.doesNotMatch(JSON.stringify(workloads), /metallb-ts\//)
    })

  test('manifests with other names or containers are left alone', () => {
    const rendered = upstream('chart-rendered.yaml')
    assert.equal(obstacleIn(rendered), 'there is no Deployment controller')
    assert.match(leftAlone('', rendered, 'example.com').message, /^speaker: .*repository: example.com\/speaker/m)
    const running = upstream('metallb-native.yaml')
    running.main.spec.template.spec.containers.push({ name: 'proxy', image: 'proxy' })
    assert.equal(obstacleIn(running), 'DaemonSet speaker has the container proxy')
  })

  test('other managers are recognized', async () => {
    const running = upstream('metallb-native.yaml')
    const cluster = { list: async () => [{ metadata: { name: 'of-k3s' } }] } as Pick<Cluster, 'list'>
    const managerWith = (fields: object, release = 'lb') =>
      managerOf({ ...running, release, main: { ...running.main, metadata: { name: 'speaker', ...fields } } }, cluster)
    assert.equal(await managerWith({ managedFields: [{ manager: 'helm' }] }), undefined)
    assert.equal(await managerWith({ managedFields: [{ manager: 'argocd-controller' }] }), 'Argo CD')
    assert.equal(await managerWith({ annotations: { 'argocd.argoproj.io/tracking-id': 'lb' } }), 'Argo CD')
    assert.equal(await managerWith({ labels: { 'helm.toolkit.fluxcd.io/name': 'lb' } }), 'Flux')
    assert.equal(await managerWith({ ownerReferences: [{ kind: 'MetalLB' }] }), 'an operator')
    assert.equal(await managerWith({}, 'of-k3s'), 'the HelmChart of-k3s')
  })
})
