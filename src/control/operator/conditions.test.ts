import assert from 'node:assert/strict'
import { test } from 'node:test'
import { type DaemonSetResource, type DeploymentResource, MAX_CONDITION_MESSAGE } from '../../api/index.ts'
import { conditionsOf, daemonSetWaits, deploymentWaits, type Installation } from './conditions.ts'

const GENERATION = 5

const DEPLOYMENT: [name: string, status: DeploymentResource['status'], waits?: string][] = [
  ['all Pods are new and available', {}],
  ['a later generation is rolled out', { observedGeneration: 6 }],
  ['the status is that of the generation before', { observedGeneration: 4 }, '2 of 2 Pods are up to date, 2 available'],
  ['a Pod is old', { updatedReplicas: 1 }, '1 of 2 Pods are up to date, 2 available'],
  ['a Pod is not available', { availableReplicas: 1 }, '2 of 2 Pods are up to date, 1 available'],
  ['an old Pod runs beside the new ones', { replicas: 3 }, '2 of 2 Pods are up to date, 2 available'],
]
for (const [name, change, waits] of DEPLOYMENT)
  test(`the rollout of a Deployment ${waits ? 'goes on' : 'has ended'} if ${name}`, () => {
    const status = { observedGeneration: GENERATION, replicas: 2, updatedReplicas: 2, availableReplicas: 2, ...change }
    const deployment = { spec: { replicas: 2 }, status } as DeploymentResource
    assert.equal(deploymentWaits('controller', GENERATION, deployment), waits && `Deployment controller: ${waits}`)
  })

const DAEMON_SET: [name: string, status: DaemonSetResource['status'], waits?: string][] = [
  ['all Pods are new and available', {}],
  ['no node is selected', { desiredNumberScheduled: 0, updatedNumberScheduled: undefined, numberAvailable: undefined }],
  ['the status is that of the generation before', { observedGeneration: 4 }, '3 of 3 Pods are up to date, 3 available'],
  ['a Pod is old', { updatedNumberScheduled: 2 }, '2 of 3 Pods are up to date, 3 available'],
  ['a Pod is not available', { numberAvailable: 2 }, '3 of 3 Pods are up to date, 2 available'],
]
for (const [name, change, waits] of DAEMON_SET)
  test(`the rollout of a DaemonSet ${waits ? 'goes on' : 'has ended'} if ${name}`, () => {
    const nodes = { desiredNumberScheduled: 3, updatedNumberScheduled: 3, numberAvailable: 3 }
    const status = { observedGeneration: GENERATION, ...nodes, ...change }
    assert.equal(daemonSetWaits('speaker', GENERATION, { status }), waits && `DaemonSet speaker: ${waits}`)
  })

test('a workload that the cache does not have yet is waited for', () => {
  assert.ok(deploymentWaits('controller', 1, undefined))
  assert.ok(daemonSetWaits('speaker', 1, undefined))
})

const CONDITIONS: [name: string, Installation, string[]][] = [
  [
    'a refused resource',
    { refusal: { reason: 'InvalidSpec', message: 'why' } },
    [
      'Available=False NotInstalled ()',
      'Upgradeable=False NotInstalled ()',
      'Progressing=False NotInstalled ()',
      'Degraded=True InvalidSpec (why)',
    ],
  ],
  [
    'a rollout',
    { waiting: ['a', 'b'] },
    [
      'Available=False RollingOut (a; b)',
      'Upgradeable=False RollingOut (a; b)',
      'Progressing=True RollingOut (a; b)',
      'Degraded=False AsExpected ()',
    ],
  ],
]
for (const [name, installation, expected] of CONDITIONS)
  test(`the conditions of ${name}`, () => {
    const found = conditionsOf(installation, [], 0).map(
      one => `${one.type}=${one.status} ${one.reason} (${one.message})`,
    )
    assert.deepEqual(found, expected)
  })

test('the time of a condition changes only with its status', () => {
  const before = conditionsOf({ waiting: ['a'] }, [], Date.parse('2026-01-01T00:00:00Z'))
  const after = conditionsOf({ waiting: [] }, before, Date.parse('2026-01-02T00:00:00Z'))
  assert.deepEqual(Object.fromEntries(after.map(({ type, lastTransitionTime }) => [type, lastTransitionTime])), {
    Available: '2026-01-02T00:00:00Z',
    Upgradeable: '2026-01-02T00:00:00Z',
    Progressing: '2026-01-02T00:00:00Z',
    Degraded: '2026-01-01T00:00:00Z',
  })
})

test('a message is cut to the length that the API server accepts', () => {
  const [available] = conditionsOf({ waiting: ['x'.repeat(MAX_CONDITION_MESSAGE + 1)] }, [], 0)
  assert.equal(available?.message.length, MAX_CONDITION_MESSAGE)
})
