/** tools/upstream-files.sh, with the real Helm. A script stands in for curl, and answers with a small archive. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { must, run } from '../../../src/lab/index.ts'
import { HELM_3 } from '../../framework/programs.ts'
import { whyNotInstalled } from '../../framework/skip.ts'

const FILES = {
  'tag/config/manifests/metallb-native.yaml': 'image: quay.io/metallb/speaker:v0.15.3',
  'tag/config/crd/standard/routes.yaml': '',
  'tag/charts/metallb/Chart.yaml': '{ apiVersion: v2, name: metallb, version: 1.0.0 }',
  'tag/charts/metallb/values.yaml': 'speaker: { frr: { enabled: true } }',
  'tag/charts/metallb/templates/mode.yaml': 'frr: {{ .Values.speaker.frr.enabled }}',
  'bin/curl': `#!/bin/bash
    [[ \${*: -1} != *"$MISSING_TAG"* ]] && tar -czf "\${*: -2:1}" -C "$(dirname "$0")/.." tag`,
}

test('a folder is filled, also after a failed download, and tests read it', {
  skip: whyNotInstalled(HELM_3),
}, async t => {
  const dir = mkdtempSync(join(tmpdir(), 'metallb-upstream-'))
  t.after(() => rmSync(dir, { recursive: true }))
  for (const [path, text] of Object.entries(FILES)) {
    mkdirSync(dirname(join(dir, path)), { recursive: true })
    writeFileSync(join(dir, path), text, { mode: 0o755 })
  }
  const folder = join(dir, 'upstream')
  const env = { PATH: `${dir}/bin:${process.env.PATH}`, UPSTREAM_MANIFESTS: folder }
  const fillWithout = (tag: string) =>
    run(['bash', 'tools/upstream-files.sh', folder], { env: { ...env, MISSING_TAG: tag }, timeoutMs: 120_000 })

  const failed = await fillWithout('v0.14.9')
  assert.equal(failed.code, 1)
  assert.match(failed.stderr, /v0\.14\.9\.tar\.gz could not be downloaded/)
  assert.deepEqual(readdirSync(join(folder, 'releases')), ['0.13.12'])

  const resumed = await fillWithout('v0.13.12')
  assert.equal(resumed.code, 0, resumed.stderr)
  assert.deepEqual(readdirSync(folder), ['gateway-api', 'releases'])
  assert.equal(readFileSync(join(folder, 'gateway-api/routes.yaml'), 'utf8'), '')

  // The tests read exactly what was downloaded, even if the folder has a further release.
  const downloaded = readdirSync(join(folder, 'releases'))
  mkdirSync(join(folder, 'releases/0.15.2'))
  const versions = "require('./test/framework/upstream-files.ts').upstreamVersions().join()"
  assert.equal((await must([process.execPath, '--print', versions], { env })).trim(), downloaded.join())

  const read = (file: string) => {
    const script = `require('./test/framework/upstream-files.ts').readUpstream('${file}', '0.15.2')`
    return must([process.execPath, '--print', script], { env })
  }
  assert.match(await read('metallb-native.yaml'), /speaker:v0\.15\.2/)
  assert.match(await read('chart-values.yaml'), /enabled: true/)
  assert.match(await read('chart-rendered.yaml'), /frr: true/)
  assert.match(await read('chart-native-rendered.yaml'), /frr: false/)
})
