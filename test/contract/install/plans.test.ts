/** The plan of `metallbctl install` for each recorded cluster. UPDATE_EXPECTED=true writes the expected plans. */
import assert from 'node:assert/strict'
import { globSync } from 'node:fs'
import { basename } from 'node:path'
import { test } from 'node:test'
import { sha256 } from '../../../src/adapters/system/hash.ts'
import { parseCommand } from '../../../src/apps/cli/command.ts'
import { INSTALL, optionsOf } from '../../../src/apps/cli/install/flags.ts'
import { productOf } from '../../../src/apps/cli/install/product.ts'
import { isError } from '../../../src/install/finding.ts'
import { describePlan, makePlan } from '../../../src/install/plan/index.ts'
import { readCluster } from '../../../src/install/read/index.ts'
import type { Host, Request } from '../../../src/install/request.ts'
import type { LocalImages } from '../../../src/ports/index.ts'
import { fakeHost } from '../../../src/testing/install/host.ts'
import { assertMatchesFile } from '../../../src/testing/system/expected-file.ts'
import { RecordedCluster, type Recording, readRecording } from './recorded-cluster.ts'

const ARCHIVE = ' --images ARCHIVE'
const product = { ...productOf(), version: '1.2.3', chart: 'CHART' }
const archive = { tagFor: async _architectures => '1.2.3-deploy.abc' } as LocalImages
const invocation = {
  metallbctl: 'kubectl metallb',
  install: 'kubectl metallb install',
  context: 'lan',
  kubeconfig: undefined,
}

async function planText(recording: Recording): Promise<string> {
  const isLocal = recording.args.endsWith(ARCHIVE)
  const args = recording.args.replace(ARCHIVE, '').split(' ')
  const request: Request = {
    options: { ...optionsOf(parseCommand(INSTALL, args), '/'), images: isLocal ? 'ARCHIVE' : undefined },
    source: isLocal ? { kind: 'local' } : { kind: 'release', registry: 'registry.example.com/lb' },
    invocation,
    product,
  }
  const ports = { ...fakeHost(), programs: new RecordedCluster(recording), images: isLocal ? archive : undefined }
  const observation = await readCluster({ ...ports, hash: sha256 } as Partial<Host> as Host, request)
  const plan = makePlan(JSON.parse(JSON.stringify(observation)), request)
  if ('message' in plan) return `refused: ${plan.message}\n`
  const { delivery } = plan
  const change = plan.findings.some(isError) ? undefined : plan.change
  const action = change?.actionWith(delivery.images)
  // What the manifests install is the subject of other tests.
  const description = describePlan(plan, request).replace(/^ {4}ClusterRole .*\n/gm, '')
  const lines = [
    description.trim(),
    ...(action?.program === 'helm' ? [`helm ${action.argsFor(product.chart).join(' ')}`] : []),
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
