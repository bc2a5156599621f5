/** Runs the commands of docs/guide/lab.md. */
import assert from 'node:assert/strict'
import { chmodSync, copyFileSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { test } from 'node:test'
import { run, tearDown } from '../../../src/lab/index.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { whyNotInstalled } from '../../framework/skip.ts'

const GUIDE = readFileSync('docs/guide/lab.md', 'utf8')
const LAB = 'labguide'

/** Adds a lab name to each command, so that the test does not touch a lab of the user. */
const METALLBCTL = `#!/bin/sh
verb=$2
shift 2
exec '${process.execPath}' '${resolve('bin/metallbctl.js')}' lab "$verb" --name ${LAB} "$@"
`

test('every command of the guide works', { skip: whyNoLab() ?? whyNotInstalled('bird') ?? false }, async t => {
  const dir = mkdtempSync(join(tmpdir(), 'lab-guide-'))
  t.after(async () => {
    await tearDown(LAB)
    rmSync(dir, { recursive: true })
  })
  for (const [, name, text] of GUIDE.matchAll(/```yaml file=(\S+)\n(.*?)```/gs)) writeFileSync(join(dir, name!), text!)
  // The guide to routers quotes these files.
  copyFileSync('examples/bgp/metallb.yaml', join(dir, 'bgp.yaml'))
  copyFileSync('examples/bgp/bird.conf', join(dir, 'bird.conf'))
  writeFileSync(join(dir, 'metallbctl'), METALLBCTL)
  chmodSync(join(dir, 'metallbctl'), 0o755)
  const scripts = [...GUIDE.matchAll(/```sh\n(.*?)```/gs)].map(([, script]) => script!)
  const shown = []
  for (const script of scripts) {
    const { code, stdout, stderr } = await run(['bash', '-ec', `cd ${dir}\n${script}`], {
      env: { PATH: `${dir}:${process.env.PATH}` },
      timeoutMs: 600_000,
    })
    assert.equal(code, 0, `${script}\n${stdout}${stderr}`)
    shown.push(stdout)
  }
  const [up, logs, bgp, down] = shown
  assert.match(up!, /^node3 +Ready /m)
  assert.match(logs!, /speaker-node1\.log <==\n\{/)
  assert.match(bgp!, /pod=web\d node=node\d[\s\S]*203\.0\.113\.1\/32[\s\S]*via 192\.168\.10\.1\d on eth0/)
  assert.equal(down, `lab '${LAB}' is down\n`)
})
