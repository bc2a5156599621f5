/**
 * Helm installs, upgrades and removes releases of the chart. The node takes no Pods: ../upgrade/lifecycle.test.ts runs
 * them.
 */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { CHART, helm, type Values } from '../../framework/deploy/helm.ts'
import { kubectl, NAMESPACE } from '../../framework/kubernetes/cluster.ts'
import { until } from '../../framework/until.ts'
import { objects, switchTests, without, withoutPods } from '../shared/helm-switch.ts'

describe('Helm', () => {
  withoutPods()

  async function release(args: readonly string[], values?: Values): Promise<string> {
    const given = values === undefined ? [] : ['--values', '-']
    const { code, stdout, stderr } = await helm([...args, ...given], values, { HELM_NAMESPACE: NAMESPACE })
    assert.equal(code, 0, `helm ${args.join(' ')}: ${stderr}`)
    return stdout
  }

  switchTests('0.15.3', 3)

  test('in every mode it installs, changes to another one, and without crds.keep leaves nothing', async () => {
    const empty = await objects()
    const native = { frrk8s: { enabled: false } }
    await release(['install', 'metallb', CHART], {})
    await release(['upgrade', 'metallb', CHART], native)
    assert.equal((await objects()).has('DaemonSet metallb-frr-k8s'), false)
    assert.ok((await objects()).has('CustomResourceDefinition bgpsessionstates.frrk8s.metallb.io'))
    await release(['upgrade', 'metallb', CHART], { ...native, speaker: { frr: { enabled: true } } })
    await release(['upgrade', 'metallb', CHART], { crds: { keep: false } })
    await release(['uninstall', 'metallb'])
    await until(async () => without(await objects(), empty).length === 0, 'all objects to go')
  })

  test('definitions that a frr-k8s of its own has brought stay as they are', async () => {
    await kubectl('apply', '-k', 'deploy/frr-k8s/daemon')
    await kubectl('apply', '-f', 'deploy/crds/frrk8s.metallb.io_bgpsessionstates.yaml')
    await release(['install', 'metallb', CHART], { frrk8s: { enabled: false } })
    await release(['uninstall', 'metallb'])
    assert.ok((await objects()).has('CustomResourceDefinition bgpsessionstates.frrk8s.metallb.io'))
  })
})
