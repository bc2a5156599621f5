/** The workflow of the examples, and its flags, against a cluster that has the example's configuration. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { planCommand } from '../../../src/apps/cli/plan/command.ts'
import { validateCommand } from '../../../src/apps/cli/validate/command.ts'
import { parseObjects } from '../../../src/inspect/files/index.ts'
import { locate } from '../../../src/inspect/source/index.ts'
import { node, service, slice, withMetadata } from '../../../src/testing/kubernetes/cluster-objects.ts'
import { serveObjects } from '../../../src/testing/kubernetes/static-api.ts'
import { captureOutput } from '../../../src/testing/system/captured-output.ts'
import { runWorkflow } from '../../framework/deploy/pull-request.ts'

const MAIN = readFileSync('examples/pull-request/metallb.yaml', 'utf8')
const SHRUNK = MAIN.replace('192.168.10.200-', '192.168.10.201-')
const ONLY_POOL = MAIN.split('---')[0]!

const user = (name: string, ip: string) => [
  withMetadata(service(name, ip), { annotations: { 'metallb.io/ip-allocated-from-pool': 'lan' } }),
  slice(name, 'node1'),
]
const OBJECTS = [
  ...parseObjects(MAIN, 'metallb.yaml').map(({ object }) => object),
  node('node1'),
  ...user('web', '192.168.10.200'),
  ...user('mail', '192.168.10.210'),
].map(object => locate(object, 'metallb-system'))

const api = await serveObjects(OBJECTS)
const repository = mkdtempSync(join(tmpdir(), 'pull-request-'))
const folder = join(repository, 'metallb')
mkdirSync(folder)
after(() => {
  api.close()
  rmSync(repository, { recursive: true })
})

function workflowOn(commit: string) {
  writeFileSync(join(folder, 'metallb.yaml'), commit)
  return runWorkflow(repository, api.kubeconfig)
}

function run(command: typeof planCommand, commit: string, args: string[], { kubeconfig } = api) {
  writeFileSync(join(folder, 'metallb.yaml'), commit)
  writeFileSync(join(repository, 'kubeconfig'), kubeconfig)
  return captureOutput(() => command([...args, '--kubeconfig', join(repository, 'kubeconfig')]))
}

const plan = (commit: string, ...flags: string[]) => run(planCommand, commit, ['--live', '--with', folder, ...flags])
const diff = (commit: string, ...flags: string[]) => run(validateCommand, commit, ['--diff', '-f', folder, ...flags])

test('the workflow passes a harmless commit', async () => {
  const { failedStep, output, summary } = await workflowOn(MAIN.replace('.250]', '.254]'))
  assert.equal(failedStep, undefined, output)
  assert.match(summary, /\n\nChanges\n {2}none\n\n2 Services stay as they are\.\n$/)
})

test('it fails a commit that takes an address, and names only that Service', async () => {
  const { failedStep, summary } = await workflowOn(SHRUNK)
  assert.match(failedStep!, /^Plan/)
  assert.match(summary, /The webhook would refuse .*\n {2}Service default\/web would lose its address/)
  assert.doesNotMatch(summary, /mail/)
  assert.match(summary, /1 Service stays as it is/)
})

test('it fails a warning before it asks the cluster', async () => {
  const { failedStep, output } = await workflowOn(MAIN.replace('[lan]', '[lam]'))
  assert.match(failedStep!, /^Validate/)
  assert.match(output, /there is no IPAddressPool "lam".*--strict fails on 2 warnings/s)
})

test('only --prune deletes what a folder lacks, and only --strict changes the exit code', async () => {
  const kept = await plan(ONLY_POOL, '--strict')
  assert.equal(kept.code, 0)
  assert.match(kept.out, /^Kept, although the files lack them: L2Advertisement lan\. --prune deletes them\.$/m)
  const pruned = await plan(ONLY_POOL, '--prune')
  assert.equal(pruned.code, 0)
  assert.match(pruned.out, /default\/mail would lose the last announcement/)
  assert.equal((await plan(ONLY_POOL, '--prune', '--strict')).code, 1)
  const edit = await run(planCommand, ONLY_POOL, ['--live', '--with', join(folder, 'metallb.yaml')])
  assert.doesNotMatch(edit.out, /--prune/, 'a file with one object is no whole configuration')
})

test('--strict does not pass what it could not read', async t => {
  const denying = await serveObjects(OBJECTS, { 'GET bgppeers': [403, 'bgppeers is forbidden'] })
  t.after(() => denying.close())
  const { code, err } = await run(planCommand, MAIN, ['--live', '--with', folder, '--strict'], denying)
  assert.deepEqual([code, /bgppeers is forbidden/.test(err)], [4, true])
  const withoutNodes = await run(planCommand, MAIN, ['-f', folder, '--with', folder, '--strict'])
  assert.deepEqual([withoutNodes.code, /without Nodes/.test(withoutNodes.err)], [2, true])
})

test('validate --diff says if it does not know the Services', async t => {
  const denying = await serveObjects(OBJECTS, { 'GET services': [403, 'services is forbidden'] })
  t.after(() => denying.close())
  const { out } = await run(validateCommand, SHRUNK, ['--diff', '-f', folder], denying)
  assert.match(out, /note: Service objects could not be read/)
})

test('validate --diff foresees the refusal, and warns if the commit removes the label', async () => {
  const refused = await diff(SHRUNK)
  assert.equal(refused.code, 1)
  assert.match(refused.out, /the API server refuses the change\n.*error: .*pool lan is protected.*default\/web/)
  const consented = SHRUNK.replace('"true"', '"false"')
  const warned = await diff(consented)
  assert.equal(warned.code, 0)
  assert.match(warned.out, /warning: .*takes addresses from 1 Service: default\/web/)
  assert.equal(warned.out.match(/^\+.*192\.168\.10\.201/gm)!.length, 1, 'the change is shown once')
  assert.equal((await diff(consented, '--strict')).code, 1)
})
