/** Upstream's own manifests have no setting that a switch would lose. The Pods need not run for that. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { apply, kubectl } from '../../framework/kubernetes/cluster.ts'
import { needsUpstream, readUpstream } from '../../framework/upstream-files.ts'
import { deploy } from './deploy-command.ts'

const MODES = ['native', 'frr', 'frr-k8s'] as const
/** From old to new, because the CRDs stay. */
const RELEASES = { '0.13.12': MODES.slice(0, 2), '0.14.9': MODES, '0.15.3': MODES, '0.16.1': MODES }

describe("upstream's manifests without edits", needsUpstream(), () => {
  for (const [version, modes] of Object.entries(RELEASES))
    for (const mode of modes)
      test(`${version} in ${mode} mode`, async t => {
        t.after(() =>
          kubectl('delete', 'deployments,daemonsets,services,configmaps,validatingwebhookconfigurations', '--all'),
        )
        await apply(readUpstream(`metallb-${mode}.yaml`, version))
        const { code, stdout, stderr } = await deploy('--switch', '--dry-run', '--images', '127.0.0.1:5000')
        assert.equal(code, 0, stdout + stderr)
        assert.doesNotMatch(stdout, /loses these settings|Pods of/)
      })
})
