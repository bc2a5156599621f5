/** The images as `npm run image` builds them. release.slow.test.ts has both architectures. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, rmSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { parseAllDocuments } from 'yaml'
import { START_FLAGS } from '../../../src/adapters/system/node-flags.ts'
import { must, run } from '../../../src/lab/index.ts'
import { configOf, IMAGES, imageRoot, whyNoImages } from '../../framework/deploy/image-root.ts'

describe('the images', { skip: whyNoImages() }, () => {
  const dir = resolve('build/image-test')
  const root = join(dir, 'files/rootfs')

  before(async () => {
    rmSync(dir, { recursive: true, force: true })
    mkdirSync(dir, { recursive: true })
    await imageRoot()
    await must(['umoci', 'unpack', `--image=${IMAGES}:controller`, join(dir, 'files')])
  })

  after(() => rmSync(dir, { recursive: true, force: true }))

  test('the programs start that manifests name', async () => {
    const { Env, Entrypoint } = await configOf(IMAGES)
    const operator = parseAllDocuments(readFileSync('deploy/operator/operator.yaml', 'utf8'))
      .map(document => document.toJS())
      .find(({ kind }) => kind === 'Deployment')
    const { command } = operator.spec.template.spec.containers[0]
    for (const argv of [['/controller'], ['/speaker'], ['/operator'], ['/configmaptocrs'], command, Entrypoint]) {
      const { code, stderr } = await run(['env', '-i', ...Env, '/usr/sbin/chroot', root, ...argv, '--help'])
      assert.equal(code, 0, `${argv.join(' ')}: ${stderr}`)
      assert.match(stderr, /^Usage of \w+:/)
    }
  })

  test('the Node of the image accepts its code caches', async () => {
    const node = ['env', '-i', '/usr/sbin/chroot', root, '/usr/bin/node', ...START_FLAGS]
    const script = `
      const { compileCached } = require('/metallb/dist/code-cache.js')
      fs.globSync('/metallb/dist/*.bundle.js').map(file => compileCached(file).cachedDataRejected).join()`
    assert.equal(await must([...node, '--print', script]), 'false,false\n')
  })

  test('cp-tool brings frr-metrics to a volume, where it starts without the files of the image', async t => {
    const volume = join(root, 'volume')
    mkdirSync(volume)
    t.after(() => rmSync(volume, { recursive: true }))
    await must(['env', '-i', '/usr/sbin/chroot', root, '/cp-tool', '/frr-metrics', '/volume/frr-metrics'])
    const { code, stderr } = await run([join(volume, 'frr-metrics'), '--help'])
    assert.equal(code, 0, stderr)
    assert.match(stderr, /^Usage of frr-metrics:/m)
  })
})
