/** Values that were written for another chart are honoured, refused or named. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { parse } from 'yaml'
import { helmMissing, template, type Values } from '../../framework/deploy/helm.ts'
import { needsUpstream, readUpstream } from '../../framework/upstream-files.ts'

const options = { skip: helmMissing(), concurrency: 2 }

async function matchesIn(values: Values, pattern: RegExp): Promise<string[]> {
  const { code, stdout, stderr } = await template(values)
  assert.equal(code, 0, stderr)
  return [...new Set(stdout.match(pattern))].sort()
}

describe('values that the chart does not use', options, () => {
  const notesOn = (values: Values) => matchesIn(values, /(?<=^# The value ).*/gm)

  test('each is named once', async () => {
    const values = {
      'a\nb': 1,
      'speaker.logLevel': 'debug',
      configuration: { l2Advertisements: { lan: null } },
      controller: { podLabels: { team: 'network' }, labels: { team: 'network' } },
      extraDeploy: [{ apiVersion: 'v1', kind: 'ConfigMap' }],
      global: { domain: 'example.com' },
      psp: { create: true },
    }
    assert.deepEqual(await notesOn(values), [
      'a\\nb is not known to this chart.',
      'configuration.l2Advertisements.lan is empty, so it gives no object. For an object without settings, write {}.',
      'controller.podLabels.team is not known to this chart.',
      'extraDeploy is not known to this chart.',
      'global.domain is not known to this chart.',
      'psp has no effect any more.',
      'speaker\\.logLevel has no effect. Did you mean speaker.logLevel?',
    ])
  })

  test("upstream's defaults have none", needsUpstream(), async () => {
    const values = parse(readUpstream('chart-values.yaml'))
    // The chart refuses these two.
    for (const name of ['controller', 'speaker']) delete values[name].image.repository
    assert.deepEqual(await notesOn(values), [])
  })

  test("one with MetalLB's objects is refused, also as text", async () => {
    const pool = { apiVersion: 'metallb.io/v1beta1', kind: 'IPAddressPool' }
    const { stderr } = await template({ extraDeploy: [pool], extraObjects: ['apiVersion: "metallb.io/v1beta2"'] })
    assert.deepEqual(stderr.match(/--set .*/g), ['--set extraDeploy=null', '--set extraObjects=null'])
  })
})

describe('registries', options, () => {
  const repositoriesOf = (values: Values) => matchesIn(values, /(?<= image: ").*(?=:)/g)

  test('the global one applies to all images', async () => {
    const values = {
      global: { imageRegistry: 'mirror.test/all/' },
      addresses: ['192.0.2.0/28'],
      highAvailability: true,
      controller: { image: { registry: 'other.test' } },
    }
    assert.deepEqual(await repositoriesOf(values), [
      'mirror.test/all/frrouting/frr',
      'mirror.test/all/metallb-ts/controller',
      'mirror.test/all/metallb-ts/speaker',
      'mirror.test/all/metallb/frr-k8s',
    ])
  })

  for (const [repository, expected] of [
    ['network/speaker', 'mirror.test/all/network/speaker'],
    ['localhost:5000/speaker', 'mirror.test/all/speaker'],
    ['mirror.test/all/speaker', 'mirror.test/all/speaker'],
    ['metallb.invalid/speaker', 'metallb.invalid/speaker'],
  ] as const)
    test(`${repository} is pulled as ${expected}`, async () => {
      const repositories = await repositoriesOf({ speaker: { image: { registry: 'mirror.test/all', repository } } })
      assert.ok(repositories.includes(expected), String(repositories))
    })

  test("upstream's repository is refused with our version, and admitted with one of its own", async () => {
    for (const name of ['controller', 'speaker']) {
      const repository = `quay.io/metallb/${name}`
      for (const image of [
        { repository, tag: null },
        { registry: 'quay.io', repository: `metallb/${name}` },
      ]) {
        const { stderr } = await template({ [name]: { image } })
        assert.match(stderr, new RegExp(`${repository}:\\S+ does not exist.*Remove .*${name}\\.image\\.repository`))
      }
      assert.ok((await repositoriesOf({ [name]: { image: { repository, tag: 'v0.16.1' } } })).includes(repository))
    }
  })

  test('one that leads to the placeholder on Docker Hub is refused', async () => {
    const image = { registry: 'docker.io', repository: 'registry.example.com/metallb-ts/speaker' }
    assert.match((await template({ speaker: { image } })).stderr, /would become docker\.io\/metallb-ts\/speaker/)
  })
})
