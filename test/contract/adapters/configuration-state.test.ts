/** The status of a ConfigurationState is written by server-side apply, with upstream's field managers. */
import assert from 'node:assert/strict'
import { type TestContext, test } from 'node:test'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import {
  type Condition,
  configurationStateCrd,
  configurationStates,
  customResourceDefinitions,
} from '../../../src/api/index.ts'
import { type LoadResult, StateReporter } from '../../../src/control/shared/config/state.ts'
import { FakeKube } from '../../../src/testing/kubernetes/fake-kube.ts'
import { FakeLog } from '../../../src/testing/system/fake-log.ts'
import { clientAndServer } from '../../framework/kube-api-contract.ts'

const namespace = 'default'
const VALID: Condition = {
  type: 'poolReconcilerValid',
  status: 'True',
  reason: 'Reconciled',
  message: '',
  lastTransitionTime: '2026-01-01T00:00:00Z',
}

interface ManagedFields {
  readonly managedFields: readonly { manager: string; operation: string; subresource?: string }[]
}

async function cluster(t: TestContext, name: string, node?: string) {
  const { api: kube, close } = await clientAndServer()
  t.after(close)
  await kube.create(customResourceDefinitions, configurationStateCrd)
  const ref = { namespace, name }
  await kube.create(configurationStates, { metadata: ref })
  const read = () => kube.get(configurationStates, ref)
  return {
    /** Writes the status under another field manager. */
    patchStatus: (...conditions: Condition[]) => {
      const body = { status: { result: 'Valid', errorSummary: '', conditions } }
      return kube.patch(configurationStates, ref, { type: 'merge', body }, 'status')
    },
    /** A new process writes its first result, or that it has none yet. Returns the status. */
    async startWith(result?: LoadResult) {
      const cache = new FakeKube()
      cache.put(configurationStates, await read())
      const states = cache.informer(configurationStates)
      const log = new FakeLog()
      const reporter = new StateReporter({ kube, states, clock: systemClock, log, namespace, node })
      if (result !== undefined) reporter.report(result)
      assert.equal(await reporter.reconcile(), 'done', JSON.stringify(log.lines))
      return (await read()).status!
    },
    async appliers() {
      const { managedFields } = (await read()).metadata as unknown as ManagedFields
      const applied = managedFields.filter(({ operation }) => operation === 'Apply')
      return applied.map(({ manager, subresource }) => `${manager} ${subresource}`)
    },
  }
}

test('a speaker applies its status as configReconciler', async t => {
  const { startWith, appliers } = await cluster(t, 'speaker-w1', 'w1')
  assert.equal((await startWith()).result, 'Unknown')
  assert.equal((await startWith({ kind: 'valid' })).result, 'Valid')
  assert.deepEqual(await appliers(), ['configReconciler status'])
})

test('the controller takes over the status of another field manager, keeping other conditions', async t => {
  const { patchStatus, startWith, appliers } = await cluster(t, 'controller')
  const foreign = { ...VALID, type: 'otherReconcilerValid' }
  await patchStatus(foreign, VALID)
  assert.deepEqual((await startWith({ kind: 'valid' })).conditions, [foreign, VALID])

  const invalid = await startWith({ kind: 'invalid', message: 'no' })
  assert.deepEqual([invalid.result, invalid.errorSummary, invalid.conditions?.[1]?.status], ['Invalid', 'no', 'False'])
  assert.deepEqual(await appliers(), ['poolReconciler status'])

  const unknown = await startWith()
  assert.deepEqual([unknown.result, unknown.errorSummary, unknown.conditions?.[1]?.status], ['Unknown', '', 'Unknown'])
  assert.deepEqual(unknown.conditions?.[0], foreign)
})
