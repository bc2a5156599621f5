/** The plan of `metallbctl install` for each recorded cluster. UPDATE_EXPECTED=true writes the expected plans. */
import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { basename } from 'node:path'
import { test } from 'node:test'
import { isError } from '../../../src/install/finding.ts'
import { describePlan } from '../../../src/install/plan/index.ts'
import { assertMatchesFile } from '../../../src/testing/system/expected-file.ts'
import { type Recording, readRecording } from './recorded-cluster.ts'
import { planFor } from './recorded-run.ts'

async function planText(recording: Recording): Promise<string> {
  const { plan, request } = await planFor(recording)
  if ('message' in plan) return `refused: ${plan.message}\n`
  const { delivery } = plan
  const change = plan.findings.some(isError) ? undefined : plan.change
  const action = change?.actionWith(delivery.images)
  // What the manifests install is the subject of other tests.
  const description = describePlan(plan, request).replace(/^ {4}ClusterRole .*\n/gm, '')
  const lines = [
    description.trim(),
    ...(action?.program === 'helm' ? [`helm ${action.argsFor(request.product.chart).join(' ')}`] : []),
    ...(change?.undo ?? []).map(line => `undo: ${line}`),
    ...(change?.highAvailabilityArgs.length ? [`later: ${change.highAvailabilityArgs.join(' ')}`] : []),
  ]
  return `${lines.join('\n')}\n`
}

const FILES = globSync(`${import.meta.dirname}/clusters/*.yaml`).sort()
assert.ok(FILES.length > 0)
for (const file of FILES)
  test(`the plan for ${basename(file, '.yaml')}`, async () => {
    assertMatchesFile(await planText(readRecording(file)), file.replace(/yaml$/, 'expected.txt'))
  })
