/** What the containers of deploy/frr take from the speaker's image. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { chmodSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { test } from 'node:test'
import { parse } from 'yaml'
import { FRR_PROGRAMS } from '../../../tools/image/layers.ts'

const CP_TOOL = resolve('deploy/image/cp-tool')

interface Container {
  readonly name: string
  readonly image?: string
  readonly command?: readonly string[]
  readonly volumeMounts: readonly { readonly name: string; readonly mountPath: string }[]
}

test('cp-tool copies a program, its mode and what is beside it, also over former ones', t => {
  const dir = mkdtempSync('/tmp/metallb-cp-tool-')
  t.after(() => rmSync(dir, { recursive: true }))
  mkdirSync(join(dir, 'program.d/lib'), { recursive: true })
  writeFileSync(join(dir, 'program.d/lib/part'), 'part')
  writeFileSync(join(dir, 'program'), 'text')
  chmodSync(join(dir, 'program'), 0o755)
  for (const time of ['first', 'second']) {
    const { status, stderr } = spawnSync(process.execPath, [CP_TOOL, join(dir, 'program'), join(dir, 'copy')], {
      encoding: 'utf8',
    })
    assert.equal(status, 0, `${time}: ${stderr}`)
  }
  assert.equal(readFileSync(join(dir, 'copy'), 'utf8'), 'text')
  assert.equal(statSync(join(dir, 'copy')).mode & 0o777, 0o755)
  assert.equal(readFileSync(join(dir, 'copy.d/lib/part'), 'utf8'), 'part')
  assert.ok(!existsSync(join(dir, 'copy.d/program.d')))
})

test('cp-tool fails with a sentence', () => {
  const one = spawnSync(process.execPath, [CP_TOOL, 'one'], { encoding: 'utf8' })
  assert.deepEqual([one.status, one.stderr], [1, 'Please provide two command line arguments.\n'])
  assert.equal(spawnSync(process.execPath, [CP_TOOL, '/not/there', '/tmp/x']).status, 1)
})

test('deploy/frr starts only programs that it has copied from the image, on volumes that it has', () => {
  const { initContainers, containers, volumes } = parse(readFileSync('deploy/frr/speaker.yaml', 'utf8')).spec.template
    .spec
  const inImage = FRR_PROGRAMS.map(name => `/${name}`)
  const provided = (initContainers as Container[]).flatMap(({ image, command = [] }) => {
    if (!image?.includes('/speaker:')) return []
    const [tool = '', source = '', target = ''] = command
    assert.ok(inImage.includes(tool) && inImage.includes(source), command.join(' '))
    return [target]
  })
  assert.equal(provided.length, 2)
  const commands = (containers as Container[]).flatMap(({ command = [] }) => command[0] ?? [])
  assert.deepEqual(commands.filter(path => path.startsWith('/etc/')).sort(), provided.sort())
  const names = volumes.map(({ name }: { name: string }) => name)
  for (const { name, volumeMounts } of [...initContainers, ...containers] as Container[])
    for (const mount of volumeMounts) assert.ok(names.includes(mount.name), `${name}: ${mount.name}`)
})
