import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { resolveKubeconfig } from './kubeconfig.ts'

const CONFIG = {
  contexts: [{ name: 'lab' }],
  clusters: [{ cluster: { server: 'https://cluster.invalid' } }],
  users: [{ user: { exec: { command: 'login' } } }],
}

test('kubectl runs without kuberc, but never logs in with a plugin that this file forbids', async t => {
  const folder = mkdtempSync(join(tmpdir(), 'kuberc-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const kubectl = `#!/bin/sh\necho "$KUBERC $1" >>${folder}/calls; echo '${JSON.stringify(CONFIG)}'`
  writeFileSync(join(folder, 'kubectl'), kubectl, { mode: 0o755 })
  writeFileSync(join(folder, 'kuberc'), 'credentialPluginPolicy: DenyAll')
  t.mock.property(process, 'env', { PATH: folder, KUBERC: join(folder, 'kuberc') })

  await assert.rejects(resolveKubeconfig({}), /the plugin login is not allowed/)
  assert.equal(readFileSync(join(folder, 'calls'), 'utf8'), 'off config\noff config\n')
})
