/** The chart's Job goes on from the Secret and the objects that the Jobs of earlier releases have left. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ipAddressPools, l2Advertisements, secrets } from '../../../src/api/index.ts'
import { entriesIn, FLAGS, settingsOf } from '../../../src/apps/configure/input.ts'
import { parseFlags } from '../../../src/apps/flags.ts'
import { configure, SECRET } from '../../../src/control/configure/index.ts'
import type { KubeObject, ResourceType } from '../../../src/core/kubernetes/object.ts'
import { FakeKube } from '../../../src/testing/kubernetes/fake-kube.ts'
import { FakeClock } from '../../../src/testing/system/fake-clock.ts'
import { objectsIn, ofKind, releasesWith } from './files.ts'

const TYPES: readonly ResourceType[] = [secrets, ipAddressPools, l2Advertisements]
const POOL = { namespace: 'metallb-system', name: 'default' }

function clusterOf(release: string): FakeKube {
  const kube = new FakeKube()
  const objects = objectsIn(release, 'job.yaml')
  for (const type of TYPES) for (const object of ofKind(type.kind, objects)) kube.put(type, object)
  // The fake has no server-side apply. A merge has the same result for these objects.
  const patch = kube.patch.bind(kube)
  kube.patch = (type, ref, { body }) => patch(type, ref, { type: 'merge', body: body as KubeObject })
  return kube
}

/** Returns the lines that the Job prints. */
async function runJob(kube: FakeKube): Promise<string[]> {
  const parsed = parseFlags(FLAGS, [], {})
  assert.ok(parsed.kind === 'run')
  const lines: string[] = []
  const print = (line: string) => lines.push(line)
  await configure({ ...settingsOf(parsed.flags), kube, clock: new FakeClock(), isRollback: false, entriesIn, print })
  return lines
}

for (const release of releasesWith('job.yaml')) {
  test(`the pool from the values of ${release} stays, and would outlive the Secret`, async () => {
    const kube = clusterOf(release)
    assert.doesNotMatch((await runJob(kube)).join(), /deleted|Warning/)
    const { metadata, spec } = kube.peek(ipAddressPools, POOL)!
    assert.deepEqual(spec?.addresses, ['192.168.10.240-192.168.10.245'])
    assert.deepEqual(metadata.ownerReferences ?? [], [])
  })

  test(`the objects from the values of ${release} are deleted with their entries`, async () => {
    const kube = clusterOf(release)
    const secret = kube.peek(secrets, { ...POOL, name: SECRET })!
    kube.put(secrets, { ...secret, data: { ...secret.data, objects: btoa('[]') } })
    assert.deepEqual(await runJob(kube), ['L2Advertisement default deleted', 'IPAddressPool default deleted'])
  })
}
