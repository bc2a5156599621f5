/** Where the images are built, and what a failed build says. apt is the real one, with a source in a folder. */
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { appendFileSync, globSync, mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterEach, beforeEach, describe, type TestContext, test } from 'node:test'
import { type Output, run } from '../../../src/lab/index.ts'
import { buildImages } from '../../../tools/deploy/images.ts'
import { openApt } from '../../../tools/image/apt.ts'
import { findEngine } from '../../../tools/image/container.ts'
import { OWN_ARCHITECTURE as OWN } from '../../../tools/image/layers.ts'
import { runProgram } from '../../../tools/image/program.ts'
import { sha256 } from '../../../tools/release/files.ts'
import { whyNotInstalled } from '../../framework/skip.ts'

const FOREIGN = OWN === 'amd64' ? 'arm64' : 'amd64'
const FAULTS = ['refuses connections', 'has no Release file'] as const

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

  /** Adds a source on loopback, and returns its URL. */
  async function addDeadSource(t: TestContext, fault: (typeof FAULTS)[number]): Promise<string> {
    const server = createServer((_, response) => response.writeHead(404).end())
    await once(server.listen(0, '127.0.0.1'), 'listening')
    const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/third-party`
    if (fault === 'refuses connections') server.close()
    else t.after(() => server.close())
    appendFileSync(join(dir, 'sources.list'), `deb ${url} stable main\n`)
    appendFileSync(join(dir, 'config'), 'Acquire { Retries "0"; http::Proxy "DIRECT"; };\n')
    return url
  }

  async function download(name: string): Promise<void> {
    const downloadPackages = await openApt(OWN, join(dir, 'apt'))
    await downloadPackages(name)
  }

  /** Runs `install_debian`. Here apt has its own state and only downloads, so it needs no root. */
  function setUp(name: string): Promise<Output> {
    for (const path of ['lists/partial', 'archives/partial']) mkdirSync(join(dir, path), { recursive: true })
    writeFileSync(join(dir, 'status'), '')
    const settings = [
      `Dir { State "${dir}"; State::status "${dir}/status"; Cache "${dir}"; };`,
      'APT { Get::Download-Only "true"; Sandbox::User ""; };',
    ]
    appendFileSync(join(dir, 'config'), settings.join('\n'))
    const script = `source tools/setup.sh; as_root() { true; }; install_debian missing-program=${name}`
    return run(['/bin/bash', '-c', script], { env: { PATH: env.PATH! } })
  }

  const downloaded = () => globSync(join(dir, '*/base-files*.deb'))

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

  for (const fault of FAULTS) {
    test(`a source that ${fault} fails the build only if a package is missing, and is then named`, async t => {
      publish(OWN)
      const url = await addDeadSource(t, fault)
      await download('base-files')
      assert.equal(downloaded().length, 1)
      await assert.rejects(download('absent'), { message: new RegExp(`Unable to locate package absent.*${url}`) })
    })

    test(`a source that ${fault} fails the set-up only if a package is missing, and is then named`, async t => {
      publish(OWN)
      const url = await addDeadSource(t, fault)
      const installed = await setUp('base-files')
      assert.equal(installed.code, 0, installed.stderr)
      assert.equal(downloaded().length, 1)
      const { code, stderr } = await setUp('absent')
      assert.equal(code, 1)
      assert.match(stderr, new RegExp(`${url}.*could not install absent`, 's'))
    })
  }

  test('a failed program is one line with its cause', async () => {
    const message = /^apt-get failed \(Unable to locate package base-files.*\(Failed to fetch copy:.*\)$/
    await assert.rejects(download('base-files'), { message })
    const crash = [process.execPath, '--eval', 'throw new Error("the disk is full")']
    await assert.rejects(runProgram(crash), { message: 'node failed (Error: the disk is full)' })
  })

  test('npm run deploy gets one sentence from a failed build', async () => {
    await assert.rejects(buildImages([OWN]), { message: /^the images were not built: .*the build needs .*$/ })
  })
})
