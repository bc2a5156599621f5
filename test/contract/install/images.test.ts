/** What `--images` takes, and what a bundle carries. */
import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { BundledFiles, CHARTS, packFiles } from '../../../src/adapters/install/index.ts'
import { parseCommand } from '../../../src/apps/cli/command.ts'
import { runInstaller } from '../../../src/apps/cli/install/command.ts'
import { INSTALL, optionsOf } from '../../../src/apps/cli/install/flags.ts'
import { openImages } from '../../../src/apps/cli/install/local-images.ts'
import { productOf } from '../../../src/apps/cli/install/product.ts'
import { IMAGES } from '../../../src/install/index.ts'
import type { ImageConfig } from '../../../tools/image/dockerfile.ts'
import { ImageLayout } from '../../../tools/image/layout.ts'

const dir = mkdtempSync(join(tmpdir(), 'images-'))
after(() => rmSync(dir, { recursive: true }))

const layout = new ImageLayout(join(dir, 'layout'), new Date(0))
const config = { Labels: { 'org.opencontainers.image.version': '1.2.3' } } as unknown as ImageConfig
for (const name of IMAGES) layout.addImage(name, config, new Map([['amd64', []]]))
layout.finish()
execFileSync('tar', ['-cf', 'plain.tar', '-C', 'layout', '.'], { cwd: dir })
execFileSync('tar', ['-czf', 'packed.tar.gz', '-C', 'layout', '.'], { cwd: dir })

const optionsFor = (...args: string[]) => optionsOf(parseCommand(INSTALL, args), dir)

async function tagOf(name: string, { version = '1.2.3', architecture = 'amd64' } = {}) {
  return (await openImages(join(dir, name), version, false)).tagFor([architecture])
}

test('a layout and its archives have the same tag', async () => {
  const tags = await Promise.all(['layout', 'plain.tar', 'packed.tar.gz'].map(name => tagOf(name)))
  assert.match(tags[0]!, /^1\.2\.3-deploy\.[0-9a-f]{12}$/)
  assert.equal(new Set(tags).size, 1)
})

test('images that cannot serve are refused, with the file and the reason', async () => {
  writeFileSync(join(dir, 'cut.tar'), readFileSync(join(dir, 'plain.tar')).subarray(0, 3000))
  await assert.rejects(tagOf('cut.tar'), /--images .*cut.tar: it is no complete tar file/)
  await assert.rejects(tagOf('layout/blobs'), /no OCI archive or layout/)
  await assert.rejects(tagOf('layout', { architecture: 'arm64' }), /layout: it has no controller for arm64/)
  await assert.rejects(tagOf('layout', { version: '2.0.0' }), /has version 1.2.3, and this metallbctl installs 2.0.0/)
})

test('--images is a file if there is one, and a missing archive is not taken for a host', () => {
  assert.equal(optionsFor('--images', 'plain.tar').images, join(dir, 'plain.tar'))
  assert.equal(optionsFor('--images', 'example.com/lb/').images, 'example.com/lb')
  for (const wrong of ['absent.tar', 'https://example.com', 'example.com/lb:1.2.3', ''])
    assert.throws(() => optionsFor('--images', wrong), /there is no such file, and a registry is HOST\/PATH/)
})

test('a build that is no release says how to get images, before it looks for a cluster', async () => {
  const caller = { metallbctl: '', install: '', script: '' }
  await assert.rejects(runInstaller(optionsFor(), caller), /knows no images: .*--images.*npm run deploy/)
  await assert.rejects(runInstaller(optionsFor('--images=a.example', '--registry=b.example'), caller), /--registry is/)
})

test('a bundle has the chart and the manifests of the checkout', () => {
  const files = new BundledFiles(packFiles())
  for (const chart of Object.values(CHARTS)) execFileSync('diff', ['--recursive', chart, files.pathOf(chart)])
  for (const mode of ['native', 'native-high-availability', 'frr', 'frr-k8s'])
    assert.deepEqual(productOf(files).manifests(mode), productOf().manifests(mode))
})
