import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { buildInfo } from '../../../tools/bundle/build-info.ts'

test('the build information has the version, and the commit and branch of the clone', t => {
  const root = mkdtempSync(join(tmpdir(), 'build-info-'))
  t.after(() => rmSync(root, { recursive: true }))
  const identity = ['-c', 'user.name=test', '-c', 'user.email=test@example.com']
  const git = (...args: string[]) =>
    execFileSync('git', ['-C', root, ...identity, ...args], { encoding: 'utf8' }).trim()
  writeFileSync(join(root, 'package.json'), '{ "version": "1.2.3" }')
  assert.deepEqual(buildInfo(root, {}), { version: '1.2.3', commit: 'dev', branch: 'dev' })

  git('init', '--quiet', '--initial-branch=fix/arp')
  git('commit', '--quiet', '--allow-empty', '--message=first')
  const commit = git('rev-parse', 'HEAD')
  assert.deepEqual(buildInfo(root, {}), { version: '1.2.3', commit, branch: 'fix/arp' })
  git('pack-refs', '--all')
  assert.deepEqual(buildInfo(root, {}), { version: '1.2.3', commit, branch: 'fix/arp' })
  const tree = join(root, 'tree')
  git('worktree', 'add', '--quiet', '-b', 'other', tree)
  writeFileSync(join(tree, 'package.json'), '{ "version": "1.2.3" }')
  assert.deepEqual(buildInfo(tree, {}), { version: '1.2.3', commit, branch: 'other' })
  git('checkout', '--quiet', '--detach')
  assert.deepEqual(buildInfo(root, {}), { version: '1.2.3', commit, branch: 'dev' })

  const given = { METALLB_BUILD_VERSION: 'v2', METALLB_BUILD_COMMIT: 'abc', METALLB_BUILD_BRANCH: 'main' }
  assert.deepEqual(buildInfo(root, given), { version: 'v2', commit: 'abc', branch: 'main' })
})
