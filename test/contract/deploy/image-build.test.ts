/** Where the images are built, and what a failed build says. apt is the real one, with a source in a folder. */
import assert from 'node:assert/strict'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, test } from 'node:test'
import { buildImages } from '../../../tools/deploy/images.ts'
import { openApt } from '../../../tools/image/apt.ts'
import { findEngine } from '../../../tools/image/container.ts'
import { OWN_ARCHITECTURE as OWN } from '../../../tools/image/layers.ts'
import { runProgram } from '../../../tools/image/program.ts'
import { sha256 } from '../../../tools/release/files.ts'
import { whyNotInstalled } from '../../framework/skip.ts'

const FOREIGN = OWN === 'amd64' ? 'arm64' : 'amd64'

describe('the build of the images', { skip: whyNotInstalled('apt-get') ?? false }, () => {
  const env = { ...process.env }
  let dir: string

  /** The only programs in the PATH, beside apt. Each succeeds. */
  function install(...programs: string[]): void {
    for (const name of programs) writeFileSync(join(dir, 'bin', name), '#!/bin/sh\n', { mode: 0o755 })
  }

  function publish(...architectures: string[]): void {
    const fields = `Package: base-files\nVersion: 1\nFilename: ./a.deb\nSize: 1\nSHA256: ${sha256('a')}`
    writeFileSync(join(dir, 'a.deb'), 'a')
    writeFileSync(join(dir, 'Packages'), architectures.map(name => `${fields}\nArchitecture: ${name}\n`).join('\n'))
  }

  beforeEach(() => {
    dir = mkdtempSync(join(tmpdir(), 'metallb-build-'))
    mkdirSync(join(dir, 'bin'))
    for (const name of ['env', 'apt-get']) symlinkSync(`/usr/bin/${name}`, join(dir, 'bin', name))
    writeFileSync(join(dir, 'sources.list'), `deb [trusted=yes] copy:${dir} ./\n`)
    writeFileSync(join(dir, 'config'), `Dir::Etc "${dir}";\n`)
    Object.assign(process.env, { PATH: join(dir, 'bin'), APT_CONFIG: join(dir, 'config') })
  })
  afterEach(() => {
    delete process.env.APT_CONFIG
    Object.assign(process.env, env)
    rmSync(dir, { recursive: true })
  })

  test('Ubuntu needs a container only for an architecture that its apt lacks', async () => {
    install('eu-strip')
    publish(OWN)
    assert.equal(await findEngine([OWN], 'ubuntu'), undefined)
    await assert.rejects(
      findEngine([OWN, FOREIGN], 'ubuntu'),
      new RegExp(`for ${FOREIGN} here, so .* Docker or Podman`),
    )
    install('podman')
    assert.equal(await findEngine([OWN, FOREIGN], 'ubuntu'), 'podman')
    publish(OWN, FOREIGN)
    assert.equal(await findEngine([OWN, FOREIGN], 'ubuntu'), undefined)
  })

  test('each system is told what it lacks', async () => {
    for (const system of ['debian', 'ubuntu']) await assert.rejects(findEngine([OWN], system), /install elfutils/)
    install('eu-strip')
    await assert.rejects(findEngine([OWN], 'fedora'), /neither Debian nor Ubuntu/)
  })

  test('a failed program is one line with its cause', async () => {
    await assert.rejects(openApt(OWN, join(dir, 'apt')), { message: /^apt-get failed \(Failed to fetch copy:.*\)$/ })
    const crash = [process.execPath, '--eval', 'throw new Error("the disk is full")']
    await assert.rejects(runProgram(crash), { message: 'node failed (Error: the disk is full)' })
  })

  test('npm run deploy gets one sentence from a failed build', async () => {
    await assert.rejects(buildImages([OWN]), { message: /^the images were not built: .*the build needs .*$/ })
  })
})
