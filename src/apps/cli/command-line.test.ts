import assert from 'node:assert/strict'
import { spawn, spawnSync } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { type AddressInfo, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { test } from 'node:test'
import { programFile } from '../../lab/programs.ts'
import { EXIT, parseCommand } from './command.ts'

const PROGRAM = programFile('metallbctl')
const ctl = (...args: string[]) => spawnSync(process.execPath, [PROGRAM, ...args], { encoding: 'utf8' })

const completed: [typed: string[], candidates: string[]][] = [
  [['ex'], ['explain', ':4']],
  [
    ['explain', ''],
    ['service', ':0'],
  ],
  [
    ['explain', 'service', '--metallb'],
    ['--metallb-namespace', ':4'],
  ],
  [
    ['validate', '--bgp-mode', 'frr'],
    ['frr', 'frr-k8s', ':4'],
  ],
  [
    ['validate', '--output=j'],
    ['--output=json', ':4'],
  ],
  [
    ['validate', '--output', '=', 'j'],
    ['json', ':4'],
  ],
  [
    ['validate', '--output', '='],
    ['text', 'json', ':4'],
  ],
  [
    ['validate', '-o', ''],
    ['text', 'json', ':4'],
  ],
  [['validate', '-f', ''], [':0']],
  [
    ['show', 'bgp', 'n'],
    ['neighbor', ':4'],
  ],
  [
    ['lab', 'k'],
    ['kill', ':4'],
  ],
  [
    ['get', 'p'],
    ['pools', ':0'],
  ],
  [['get', 'pools', ''], [':0']],
  [['nonsense', ''], [':4']],
]
for (const [typed, candidates] of completed)
  test(`completes: ${typed.join(' ')}`, () => {
    const lines = ctl('__complete', ...typed)
      .stdout.trimEnd()
      .split('\n')
    assert.deepEqual(
      lines.map(line => line.split('\t')[0]),
      candidates,
    )
  })

test('bash gets completions from the program, and offers files', t => {
  const directory = mkdtempSync(join(tmpdir(), 'completion-'))
  t.after(() => rmSync(directory, { recursive: true }))
  writeFileSync(join(directory, 'pools.yaml'), '')
  writeFileSync(join(directory, 'metallbctl'), `#!/bin/sh\nexec '${process.execPath}' '${PROGRAM}' "$@"\n`, {
    mode: 0o755,
  })
  const ask = (...words: string[]) => {
    const typed = ['./metallbctl', ...words].map(word => `'${word}'`).join(' ')
    const script =
      `eval "$(./metallbctl completion bash)"; COMP_WORDS=(${typed}); ` +
      `COMP_CWORD=${words.length}; compopt() { :; }; _metallbctl; echo "\${COMPREPLY[*]}"`
    return spawnSync('bash', ['-c', script], { cwd: directory, encoding: 'utf8' })
  }
  const said = ({ stdout, stderr }: ReturnType<typeof ask>) => [stdout, stderr]
  assert.deepEqual(said(ask('val')), ['validate\n', ''])
  assert.deepEqual(said(ask('validate', '-f', 'po')), ['pools.yaml\n', ''])
})

test('--version works with and without a command', () => {
  for (const args of [['--version'], ['explain', '--version']])
    assert.match(ctl(...args).stdout, /^metallbctl (version \S+ )?\(commit /)
})

test('a closed output pipe ends the command without an error', async () => {
  const child = spawn(process.execPath, [PROGRAM, 'explain', '--help'], { stdio: ['ignore', 'pipe', 'pipe'] })
  child.stdout.destroy()
  const [complaints, [code]] = await Promise.all([text(child.stderr), once(child, 'close')])
  assert.deepEqual([code, complaints], [EXIT.ok, ''])
})

test('errors are JSON with -o json', () => {
  for (const [args, reason] of [
    [['validate', '-f', '/none'], 'unreadable'],
    [['plan', '--nonsense'], 'usage'],
    [['explain', 'service', 'a/b', '--kubeconfig', '/none'], 'unreachable'],
  ] as const)
    assert.equal(JSON.parse(ctl(...args, '-o', 'json').stdout).error.reason, reason)
})

for (const [args, message] of [
  [['--outptu=json'], "Unknown option '--outptu': did you mean --output?"],
  [['-o', 'json', '--wings'], "Unknown option '--wings'"],
  [['-x'], "Unknown option '-x'"],
  [['--constructor'], "Unknown option '--constructor'"],
] as const)
  test(`an unknown flag is named, with the nearest one if there is any: ${args.join(' ')}`, () => {
    const flags = { output: { type: 'string', short: 'o', help: '' } } as const
    assert.throws(() => parseCommand({ flags }, args), { message })
  })

test('a kubeconfig that cannot be read and a port without an API server are described in plain words', async t => {
  const directory = mkdtempSync(join(tmpdir(), 'unreachable-'))
  t.after(() => rmSync(directory, { recursive: true }))
  const explain = (file: string) => ctl('explain', 'service', 'default/web', '--kubeconfig', file).stderr
  assert.equal(explain(directory), `metallbctl explain: kubeconfig ${directory}: this is a folder, not a file\n`)

  const server = createServer().listen(0, '127.0.0.1')
  await once(server, 'listening')
  const place = `127.0.0.1:${(server.address() as AddressInfo).port}`
  await once(server.close(), 'close')
  const config = {
    'current-context': 'test',
    contexts: [{ name: 'test', context: { cluster: 'test' } }],
    clusters: [{ name: 'test', cluster: { server: `http://${place}` } }],
  }
  const file = join(directory, 'kubeconfig')
  writeFileSync(file, JSON.stringify(config))
  assert.equal(explain(file), `metallbctl explain: cannot reach the cluster: nothing listens on ${place}\n`)
})
