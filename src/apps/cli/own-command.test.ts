import assert from 'node:assert/strict'
import { test } from 'node:test'
import { ownCommand } from './own-command.ts'

const PATH = '/home/me/metallb/node_modules/.bin:/usr/local/bin:/usr/bin'
const CASES: [script: string, folder: string, command: string][] = [
  ['/usr/local/bin/metallbctl', '/tmp', 'metallbctl'],
  ['/usr/local/bin/kubectl-metallb', '/tmp', 'kubectl metallb'],
  ['/home/me/metallb/bin/metallbctl.js', '/home/me/metallb', 'bin/metallbctl.js'],
  ['/home/me/metallb/bin/metallbctl.js', '/home/me/metallb/bin', './metallbctl.js'],
  ['/home/me/metallb/bin/metallbctl.js', '/tmp', '/home/me/metallb/bin/metallbctl.js'],
  ['/home/me/metallb/node_modules/.bin/metallbctl', '/home/me/metallb', 'node_modules/.bin/metallbctl'],
  ["/home/me/it's here/bin/metallbctl.js", '/tmp', "'/home/me/it'\\''s here/bin/metallbctl.js'"],
]

for (const [script, folder, command] of CASES)
  test(`${script} started in ${folder} is ${command}`, () => {
    assert.equal(ownCommand({ METALLBCTL_SCRIPT: script, INIT_CWD: folder, PATH }), command)
  })

test('on Windows it is metallbctl after a global installation, and otherwise starts with node', t => {
  t.mock.property(process, 'platform', 'win32')
  const METALLBCTL_SCRIPT = 'C:\\Users\\Me\\npm\\node_modules\\metallb\\bin\\metallbctl.js'
  assert.equal(ownCommand({ METALLBCTL_SCRIPT, PATH: 'C:\\Windows;c:\\users\\me\\npm\\' }), 'metallbctl')
  assert.equal(ownCommand({ METALLBCTL_SCRIPT, PATH: 'C:\\Windows' }), `node "${METALLBCTL_SCRIPT}"`)
})
