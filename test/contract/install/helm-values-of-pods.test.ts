/** The values that the installer reads from running Pods are valid for the chart, and give the same Pods again. */
import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { valuesOfPods } from '../../../src/install/plan/index.ts'
import { findRunning, isWorkload } from '../../../src/install/running.ts'
import { helmMissing, linesOf, render, type Values } from '../../framework/deploy/helm.ts'
import type { Manifest } from '../../framework/deploy/manifests.ts'

const CASES: Readonly<Record<string, Values>> = {
  'high availability': { highAvailability: true },
  'a part of it, in FRR mode': {
    highAvailability: true,
    keepConnections: { enabled: false },
    controller: { flags: { 'no-fail-back': false } },
    frrk8s: { enabled: false },
    speaker: { frr: { enabled: true } },
  },
  "settings of the user's": {
    fullnameOverride: 'lb',
    loadBalancerClass: 'own',
    frrk8s: { enabled: false, external: true, namespace: 'routing' },
    speaker: { ignoreExcludeLB: true, nodeSelector: { edge: 'on' }, flags: { 'failure-detection-time': '4s' } },
  },
}

const workloadsWith = async (values: Values) => ((await render(values)) as KubeObject[]).filter(isWorkload)

for (const [name, values] of Object.entries(CASES))
  test(`the Pods of the chart with ${name}`, { skip: helmMissing() }, async () => {
    const workloads = await workloadsWith(values)
    const again = await workloadsWith({ ...valuesOfPods(findRunning(workloads)!) })
    const settingsOf = (some: readonly object[]) => linesOf(some as Manifest[])
    assert.deepEqual(settingsOf(again), settingsOf(workloads))
  })
