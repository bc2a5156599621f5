/** `helm upgrade --reuse-values` puts the stored values in the place of the chart's own defaults. */
import assert from 'node:assert/strict'
import { cpSync, mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { CHART, helm, helmMissing } from '../../framework/deploy/helm.ts'
import { containerOf, parseManifests } from '../../framework/deploy/manifests.ts'
import { pathOf, releasesWith } from './files.ts'

for (const release of releasesWith('values.yaml'))
  test(`the chart follows the values that ${release} has stored`, { skip: helmMissing() }, async t => {
    const chart = mkdtempSync(join(tmpdir(), 'chart-'))
    t.after(() => rmSync(chart, { recursive: true }))
    cpSync(CHART, chart, { recursive: true })
    cpSync(pathOf(release, 'values.yaml'), join(chart, 'values.yaml'))
    const { code, stdout, stderr } = await helm(['template', 'metallb', chart, '--namespace=metallb-system'])
    assert.equal(code, 0, stderr)
    const { image, args } = containerOf(parseManifests(stdout), 'metallb-speaker', 'speaker')
    assert.match(image, /^registry\.example\.com\/lb\/speaker:/)
    assert.ok(args?.includes('--log-level=debug'), args?.join(' '))
  })
