/** A kustomization with upstream's file gets the printed lines, letter for letter, and kustomize renders it. */
import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, describe, test } from 'node:test'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { isWorkload } from '../../../src/install/running.ts'
import { must } from '../../../src/lab/index.ts'
import { parseManifests } from '../../framework/deploy/manifests.ts'
import { applyDifference, printedDifferences } from '../../framework/deploy/printed-change.ts'
import { needsUpstream, readUpstream } from '../../framework/upstream-files.ts'
import { poolYaml } from '../../framework/workloads/index.ts'
import { transcriptOf } from './recorded-run.ts'
import { readRecording } from './recording.ts'

const root = mkdtempSync(join(tmpdir(), 'kustomization-'))
after(() => rmSync(root, { recursive: true }))

const OWN_PATCH = `apiVersion: apps/v1
kind: DaemonSet
metadata: { name: speaker, namespace: metallb-system }
spec:
  template:
    spec:
      nodeSelector: { edge: 'on' }
      containers:
        - name: speaker
          args: [--port=7472, --log-level=warn, --lb-class=own]
          env:
            - { name: HTTPS_PROXY, value: 'http://ann:hunter2@proxy' }
            - { name: METALLB_ML_SECRET_KEY, value: hunter3 }
          resources: { limits: { cpu: 10m } }
`

class Repository {
  readonly #folder = mkdtempSync(join(root, 'repository-'))
  readonly #url: string

  constructor(mode: 'native' | 'frr' | 'frr-k8s', version: string, patch?: string) {
    this.#url = `https://raw.githubusercontent.com/metallb/metallb/v${version}/config/manifests/metallb-${mode}.yaml`
    this.write('upstream.yaml', readUpstream(`metallb-${mode}.yaml`, version))
    this.write('pools.yaml', poolYaml('lan', '192.0.2.200/29'))
    this.write('patch.yaml', patch ?? '')
    const patches = patch ? 'patches:\n  - path: patch.yaml\n' : ''
    this.write('in-git.yaml', `resources:\n  - ${this.#url}\n  - pools.yaml\n${patches}`)
  }

  read(name: string): string {
    return readFileSync(join(this.#folder, name), 'utf8')
  }

  write(name: string, text: string): void {
    writeFileSync(join(this.#folder, name), text)
  }

  /** A local file stands in for the remote one. */
  async render(): Promise<KubeObject[]> {
    this.write('kustomization.yaml', this.read('in-git.yaml').replace(this.#url, 'upstream.yaml'))
    return parseManifests(await must(['kubectl', 'kustomize', this.#folder])) as KubeObject[]
  }

  /** Runs the command on a cluster in which Flux has applied the repository, and follows its output. */
  async follow(args = '--switch', others: KubeObject[] = []): Promise<string> {
    const objects = await this.render()
    for (const { metadata } of objects.filter(isWorkload))
      metadata.labels = { ...metadata.labels, 'kustomize.toolkit.fluxcd.io/name': 'metallb' }
    const { objects: cluster = [] } = readRecording(join(import.meta.dirname, 'parts/node.yaml'))
    const recording = { args, objects: [...cluster, ...objects, ...others] }
    const output = await transcriptOf(recording, (name, text) => this.write(name, text))
    assert.doesNotMatch(output, /^failed|stop matching|only the images/m)
    const differences = /^# /m.test(output) ? printedDifferences(output) : []
    this.write('in-git.yaml', differences.reduce(applyDifference, this.read('in-git.yaml')))
    return output
  }
}

const podOf = (name: string, objects: readonly KubeObject[]) =>
  objects.filter(isWorkload).find(({ metadata }) => metadata.name === name)!.spec.template.spec
const argsOf = (name: string, objects: readonly KubeObject[]) =>
  podOf(name, objects)
    .containers.find(container => container.name === name)!
    .args!.join(' ')

function assertHighAvailability(objects: readonly KubeObject[]): void {
  assert.match(argsOf('speaker', objects), /--port=9120 .*--keep-connections-port/)
  assert.match(argsOf('controller', objects), /--fast-endpoint-removal=true/)
  assert.match(argsOf('return-path', objects), /--keep-connections-port/)
  assert.ok(objects.some(({ kind, metadata }) => kind === 'IPAddressPool' && metadata.name === 'lan'))
  assert.doesNotMatch(JSON.stringify(objects.filter(isWorkload)), /placeholder|metallb\/(speaker|controller)/)
}

describe("a kustomization with upstream's manifests", needsUpstream(), () => {
  for (const [mode, version] of [
    ['native', '0.13.12'],
    ['native', '0.16.2'],
    ['frr', '0.14.9'],
    ['frr-k8s', '0.15.2'],
  ] as const)
    test(`${version} in ${mode} mode gets high availability by one replaced entry`, async () => {
      const repository = new Repository(mode, version)
      const output = await repository.follow()
      assert.equal(repository.read('in-git.yaml'), 'resources:\n  - pools.yaml\n  - metallb-ts.yaml\n')
      assertHighAvailability(await repository.render())
      assert.equal(/metrics move/.test(output), version !== '0.16.2')
    })

  test("the user's patch goes on supplying its settings, and a later edit of it takes effect", async () => {
    const repository = new Repository('native', '0.15.2', OWN_PATCH)
    const output = await repository.follow()
    assert.doesNotMatch(output + repository.read('metallb-ts.yaml'), /hunter|lb-class|level=warn|cpu: 10m/)
    const switched = await repository.render()
    assertHighAvailability(switched)
    assert.match(argsOf('speaker', switched), /--log-level=warn --lb-class=own/)
    assert.match(JSON.stringify(podOf('speaker', switched)), /hunter2.*hunter3.*"resources":{"limits":{"cpu":"10m"}}/)
    for (const name of ['speaker', 'return-path']) assert.equal(podOf(name, switched).nodeSelector!.edge, 'on')

    repository.write('patch.yaml', OWN_PATCH.replace('warn', 'debug').replace("edge: 'on'", 'rack: one'))
    const edited = await repository.render()
    assertHighAvailability(edited)
    assert.deepEqual(argsOf('speaker', edited).match(/--log-level=\w+/g), ['--log-level=debug'])
    assert.deepEqual(podOf('speaker', edited).nodeSelector, { rack: 'one', 'kubernetes.io/os': 'linux' })
  })

  test('beside a quota, our file has no resources and no priority classes', async () => {
    const repository = new Repository('native', '0.15.2')
    await repository.follow('--switch', [
      { kind: 'ResourceQuota', metadata: { name: 'a', namespace: 'metallb-system' } },
    ])
    assert.doesNotMatch(
      JSON.stringify((await repository.render()).filter(isWorkload)),
      /priorityClassName|"cpu"|"memory"/,
    )
  })

  test("a speaker's 25m from an earlier file is not raised, because nobody has looked for room", async () => {
    const repository = new Repository('native', '0.15.2')
    await repository.follow()
    repository.write('metallb-ts.yaml', repository.read('metallb-ts.yaml').replace('cpu: 100m', 'cpu: 25m'))
    await repository.follow('--switch --images mirror.example.com')
    const [speaker] = podOf('speaker', await repository.render()).containers
    assert.deepEqual(speaker!.resources, { requests: { cpu: '25m' } })
  })

  test('later runs change only our file, which keeps the options, the requests and the pull secret', async () => {
    const repository = new Repository('native', '0.15.2')
    const flags = '--set highAvailability=false --pull-secret --set speaker.flags.log-level=warn'
    await repository.follow(`--switch ${flags}`)
    assert.equal(argsOf('speaker', await repository.render()).includes('--keep-connections-port'), false)
    const kustomization = repository.read('in-git.yaml')
    await repository.follow('--set highAvailability=true')
    assertHighAvailability(await repository.render())

    await repository.follow('--set keepConnections.enabled=false --set avoidDeadNodes.enabled=false')
    const before = JSON.stringify(await repository.render())
    assert.doesNotMatch(before, /"name":"return-path"|--keep-connections-port/)
    assert.match(before, /"cpu":"25m".*"imagePullSecrets":\[{"name":"metallb-registry"}.*--log-level=warn/)
    await repository.follow('--switch --images mirror.example.com')
    assert.equal(
      JSON.stringify(await repository.render()),
      before.replaceAll('registry.example.com/lb', 'mirror.example.com'),
    )
    assert.equal(repository.read('in-git.yaml'), kustomization)
  })
})
