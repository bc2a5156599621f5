import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { programFile } from '../../lab/programs.ts'
import { type Description, EXIT, parseCommand } from './command.ts'
import { DEMO } from './demo.ts'
import { LAB } from './lab/command.ts'
import { SUMMARIES } from './summaries.ts'

/** It has neither a kubeconfig nor the files that examples name, so a command ends after it has read its arguments. */
const EMPTY = mkdtempSync(join(tmpdir(), 'help-'))
after(() => rmSync(EMPTY, { recursive: true }))

/** These would start or change a cluster on this machine, so their examples are only parsed. */
const NOT_RUN: Readonly<Record<string, Description>> = { demo: DEMO, lab: LAB }

function ctl(...args: string[]) {
  return spawnSync(process.execPath, [programFile('metallbctl'), ...args], { cwd: EMPTY, encoding: 'utf8' })
}

/** The lines under a heading, without their indentation. */
function section(help: string, heading: string): string[] {
  const found = help.split('\n\n').find(text => text.startsWith(`${heading}:\n`)) ?? ''
  return [...found.matchAll(/^ +(.*)/gm)].map(([, line]) => line!)
}

test('--help lists each command once, in groups, and status and diagnose first', () => {
  const { stdout } = ctl('--help')
  const names = [...stdout.matchAll(/^ {2}([a-z]+) /gm)].map(([, name]) => name)
  assert.deepEqual(names.slice(0, 2), ['status', 'diagnose'])
  assert.deepEqual(names.toSorted(), Object.keys(SUMMARIES).sort())
  const moving = section(stdout, 'Move traffic between nodes').map(line => line.split(' ')[0])
  assert.deepEqual(moving, ['drain', 'undrain', 'move', 'spread'])
})

for (const name of Object.keys(SUMMARIES))
  test(`${name} --help has examples that the command accepts, and lists the connection's flags apart`, () => {
    const { status, stdout: help } = ctl(name, '--help')
    assert.equal(status, EXIT.ok)
    assert.match(help, new RegExp(`usage: metallbctl ${name} [^]*--help +print this text\\n`))

    const connection = /--(kubeconfig|context|metallb-namespace|speaker-ca) /
    assert.doesNotMatch(section(help, 'Flags').join('\n'), connection)
    const connects = section(help, 'Connection flags').some(line => line.startsWith('--kubeconfig '))
    assert.equal(connects, !['completion', 'convert', 'demo', 'docs', 'lab'].includes(name))

    const examples = section(help, 'Examples')
    assert.ok(examples.length > 0)
    for (const example of examples) {
      const args = example.split(' ').slice(2)
      const description = NOT_RUN[name]
      if (description === undefined) {
        const result = ctl(name, ...args, ...(connects ? ['--kubeconfig', 'none'] : []))
        assert.notEqual(result.status, EXIT.usage, `${example}: ${result.stderr}`)
      } else {
        const [verb] = parseCommand(description, args).positionals
        assert.ok(description.words?.includes(verb!) ?? verb === undefined, example)
      }
    }
  })
