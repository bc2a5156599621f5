/** Upstream's own manifests have no setting that a switch would lose. The Pods need not run for that. */
import assert from 'node:assert/strict'
import { describe, test } from 'node:test'
import { apply, kubectl } from '../../framework/kubernetes/cluster.ts'
import { needsUpstream, readUpstream, upstreamVersions } from '../../framework/upstream-files.ts'
import { deploy } from './deploy-command.ts'

const MODES = ['native', 'frr', 'frr-k8s'] as const

describe("upstream's manifests without edits", needsUpstream(), () => {
  // From old to new, because the CRDs stay. The command takes over frr-k8s only from 0.15 on.
  for (const version of needsUpstream().skip ? [] : upstreamVersions())
    for (const mode of /^0\.1[34]\./.test(version) ? MODES.slice(0, 2) : MODES)
      test(`${version} in ${mode} mode`, async t => {
        t.after(() =>
          kubectl('delete', 'deployments,daemonsets,services,configmaps,validatingwebhookconfigurations', '--all'),
        )
        await apply(readUpstream(`metallb-${mode}.yaml`, version))
        const { code, stdout, stderr } = await deploy('--switch', '--dry-run', '--images', '127.0.0.1:5000')
        assert.equal(code, 0, stdout + stderr)
        assert.doesNotMatch(stdout, /loses these settings|gets back|^warning:.*Pods of/m)
      })
})
