/** The Dockerfile builds the same images as `npm run image`. */
import assert from 'node:assert/strict'
import { mkdirSync, readFileSync, rmSync, symlinkSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { must, run } from '../../../src/lab/index.ts'
import { buildInfo } from '../../../tools/bundle/build-info.ts'
import { configOf, IMAGES, imageRoot, whyNoImages } from '../../framework/deploy/image-root.ts'
import { whyNotInstalled } from '../../framework/skip.ts'

const SLOW = { timeoutMs: 900_000 }

describe('the images', { skip: whyNoImages() ?? whyNotInstalled('buildah') }, () => {
  const dir = resolve('build/dockerfile-test')
  const root = join(dir, 'files/rootfs')

  before(async () => {
    rmSync(dir, { recursive: true, force: true })
    mkdirSync(dir, { recursive: true })
    await imageRoot()
    await must(['umoci', 'unpack', `--image=${IMAGES}:controller`, join(dir, 'files')])
  })

  after(() => rmSync(dir, { recursive: true, force: true }))

  test('the Dockerfile gives the same files, also with another builder', async () => {
    const { Labels, Entrypoint, Env, User } = await configOf(IMAGES)
    const store = ['buildah', `--root=${dir}/store`, `--runroot=${dir}/run`, '--storage-driver=vfs']
    await makeBaseImage(store)
    const machine = ['/usr', '/etc', '/var', '/root'].map(path => `--volume=${path}:${path}:O`)
    const node = `--volume=${process.execPath}:/usr/bin/node:ro`
    const args = [
      `--build-arg=METALLB_BUILD_VERSION=${Labels['org.opencontainers.image.version']}`,
      `--build-arg=METALLB_BUILD_COMMIT=${Labels['org.opencontainers.image.revision']}`,
      `--build-arg=METALLB_BUILD_BRANCH=${buildInfo('.').branch}`,
    ]
    const options = ['--isolation=chroot', '--network=host', ...machine, node, ...args, '--target=controller']
    await must([...store, 'build', ...options, '--file=deploy/image/Dockerfile', '--tag=built', '.'], SLOW)
    await must([...store, 'push', 'built', `oci:${dir}/built:controller`])
    await must(['umoci', 'unpack', `--image=${dir}/built:controller`, join(dir, 'unpacked')])
    const { stdout } = await run([
      'diff',
      '--recursive',
      '--brief',
      '--no-dereference',
      join(dir, 'unpacked/rootfs'),
      root,
    ])
    assert.equal(stdout, '')
    const built = await configOf(join(dir, 'built'))
    assert.deepEqual([built.Entrypoint, built.Env, built.User], [Entrypoint, Env, User])
    delete Labels['org.opencontainers.image.created'] // a Dockerfile cannot read the time of the commit
    for (const [name, value] of Object.entries(Labels)) assert.equal(built.Labels[name], value, name)
  })

  /** In place of the one of the registry: an image that has this machine's programs, which the build mounts. */
  async function makeBaseImage(store: readonly string[]): Promise<void> {
    const base = join(dir, 'base')
    for (const folder of ['usr', 'etc', 'var', 'root', 'tmp']) mkdirSync(join(base, folder), { recursive: true })
    for (const folder of ['bin', 'sbin', 'lib', 'lib64']) symlinkSync(`usr/${folder}`, join(base, folder))
    const [name] = readFileSync('deploy/image/Dockerfile', 'utf8').match(/node:\S+/)!
    const container = (await must([...store, 'from', 'scratch'])).trim()
    await must([...store, 'copy', container, base, '/'])
    await must([...store, 'commit', container, `docker.io/library/${name}`])
  }
})
