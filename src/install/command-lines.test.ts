import assert from 'node:assert/strict'
import { test } from 'node:test'
import { CommandLines } from './command-lines.ts'

const INVOCATION = { metallbctl: 'metallbctl', install: 'metallbctl install', context: 'my lab' }

test('a command for sh gets the kubeconfig by a variable', () => {
  const lines = new CommandLines({ ...INVOCATION, kubeconfig: '/my config', shell: 'sh' }, 'lb')
  assert.equal(lines.install([]), "KUBECONFIG='/my config' metallbctl install --context 'my lab'")
})

test('a command for PowerShell gets the kubeconfig by a flag', () => {
  const lines = new CommandLines({ ...INVOCATION, kubeconfig: 'C:\\my config', shell: 'powershell' }, 'lb')
  assert.equal(
    lines.of('helm', ['list']),
    'helm list --kube-context "my lab" --namespace lb --kubeconfig "C:\\my config"',
  )
})
