/** `metallbctl plan` on a live cluster predicts what controller and speakers do. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { services } from '../../../src/api/kubernetes/index.ts'
import type { ServiceJson } from '../../../src/apps/cli/plan/print.ts'
import { type Lab, programFile, startLab, waitFor } from '../../../src/lab/index.ts'
import { addressOf, ipsOf, podsReady, whyNoLab } from '../../framework/lab/harness.ts'
import { ALL_BY_LAYER_2, podYaml, poolYaml, serviceYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? false

describe('metallbctl plan', { skip }, () => {
  let lab: Lab
  let dir: string

  before(async () => {
    dir = mkdtempSync(join(tmpdir(), 'plan-'))
    lab = await startLab({ name: 'alloc2plan' })
    const pods = ['web-1', 'web-2']
    await lab.apply(podYaml('web-1', 'web', 'node1') + podYaml('web-2', 'api', 'node2'))
    await podsReady(lab, pods)
  })
  after(async () => {
    await lab?.close()
    rmSync(dir, { recursive: true })
  })

  function plan(change?: string): ServiceJson[] {
    const args = ['--live', '--kubeconfig', lab.kubeconfig, '-o', 'json']
    if (change !== undefined) {
      writeFileSync(join(dir, 'change.yaml'), change)
      args.push('--with', join(dir, 'change.yaml'))
    }
    const main = programFile('metallbctl')
    const { status, stdout, stderr } = spawnSync(process.execPath, [main, 'plan', ...args], { encoding: 'utf8' })
    assert.equal(status, 0, stderr)
    return (JSON.parse(stdout) as { services: ServiceJson[] }).services
  }

  /** Waits until the cluster has the planned addresses, pool annotations and owners. */
  async function matchesCluster(planned: readonly ServiceJson[]): Promise<void> {
    for (const { namespace, name, addresses, pool, announcements } of planned) {
      const shown = () => lab.kube.get(services, { namespace, name })
      await waitFor(async () => ipsOf(await shown()).join() === addresses.join(), `${name} to have ${addresses}`)
      const { metadata } = await shown()
      assert.equal(metadata.annotations?.['metallb.io/ip-allocated-from-pool'] ?? null, pool)
      for (const { node, address } of announcements)
        await waitFor(async () => (await lab.owner(address)) === node, `${node} to answer for ${address}`)
    }
  }

  test('the plan is correct for a new configuration, for new Services, and for a changed pool', async () => {
    const local = serviceYaml('api', 'api', 'externalTrafficPolicy: Local')
    const objects = poolYaml('lan', '192.168.10.200-192.168.10.201') + ALL_BY_LAYER_2
    await lab.apply(serviceYaml('web', 'web'))
    const first = plan(objects)
    await lab.apply(objects)
    assert.deepEqual(
      first.map(({ addresses }) => addresses),
      [['192.168.10.200']],
    )
    await matchesCluster(first)
    await lab.apply(`${local}${serviceYaml('late', 'web')}`)
    await addressOf(lab, 'api')
    const second = plan()
    const late = second.find(({ name }) => name === 'late')!
    assert.deepEqual([late.addresses, late.reasons[0]!.code], [[], 'poolFull'])
    assert.deepEqual(
      second.find(({ name }) => name === 'api')!.announcements.map(({ node }) => node),
      ['node2'],
    )
    await matchesCluster(second)
    const moved = poolYaml('lan', '192.168.10.201-192.168.10.203')
    const third = plan(moved)
    await lab.apply(moved)
    assert.ok(third.every(({ addresses }) => addresses.length === 1))
    await matchesCluster(third)
  })
})
