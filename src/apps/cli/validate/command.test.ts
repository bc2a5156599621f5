import assert from 'node:assert/strict'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { crds, customResourceDefinitions } from '../../../api/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import { parseObjects } from '../../../inspect/files/index.ts'
import { readLive } from '../../../inspect/source/index.ts'
import { type CheckOptions, check, difference } from '../../../inspect/validate/index.ts'
import { startApiServer } from '../../../lab/apiserver/index.ts'
import { KubeError } from '../../../ports/index.ts'
import { captureOutput } from '../../../testing/system/captured-output.ts'
import { validateCommand } from './command.ts'
import { differenceText, verdictJson, verdictText } from './print.ts'

const options: CheckOptions = { namespace: 'metallb-system', mode: 'native' }
const lint = (yaml: string, more: Partial<CheckOptions> = {}) =>
  check(parseObjects(yaml, 'x.yaml'), { ...options, ...more })
const pool = (name: string, addresses: string, more = '') =>
  'apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\n' +
  `metadata: {name: ${name}${more}}\nspec:\n  addresses: [${addresses}]\n---\n`
const peer = (spec: string, version = 'v1beta2') =>
  `apiVersion: metallb.io/${version}\nkind: BGPPeer\nmetadata: {name: tor}\n` +
  `spec: {myASN: 64500, peerASN: 64501, peerAddress: 192.0.2.1, ${spec}}\n---\n`
const other = (kind: string, name: string, rest: string) =>
  `apiVersion: v1\nkind: ${kind}\nmetadata: {name: ${name}}\n${rest}\n---\n`

const places: [name: string, yaml: string, problems: string[]][] = [
  ['valid', pool('a', '10.0.0.0/24'), []],
  ['a list item', pool('a', '10.0.0.0/24, nope'), ['error 5:28 nope']],
  ['nothing to point at: its parent', pool('a', ''), ['error 5:3 addresses']],
  [
    'a missing field',
    'apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata: {name: a}\nspec: {autoAssign: true}',
    ['error 4:1 spec'],
  ],
  ['a foreign namespace', pool('a', '10.0.0.0/24', ', namespace: default'), ['error 3:32 default']],
  ['twice the same name', pool('a', '10.0.0.0/24') + pool('a', '10.0.1.0/24'), ['error 9:18 a']],
  ['overlap', pool('a', '10.0.0.0/24') + pool('b', '10.0.0.0/25'), ['error 11:15 10.0.0.0/25']],
  ['a mistyped kind', pool('a', '10.0.0.0/24').replace('Pool', 'Pol'), ['error 2:7 IPAddressPol']],
  ['a missing profile', peer('bfdProfile: f'), ['error 4:74 f']],
  ['a port of v1beta1', peer('peerPort: 0', 'v1beta1'), []],
  ['other kinds', 'apiVersion: apps/v1\nkind: Deployment\nmetadata: {name: a}\nspec: {addresses: 5}', []],
  ['the same kind of others', 'apiVersion: example.com/v1\nkind: Community\nmetadata: {name: a}\nspec: 5', []],
  ['an anchor', pool('a', '&x nope').replace('spec:', 'spec:\n'), ['error 6:18 nope']],
  [
    'a community that YAML 1.1 takes for a number',
    'apiVersion: metallb.io/v1beta1\nkind: BGPAdvertisement\n' +
      'metadata: {name: a, labels: {since: 2026-01-02}}\nspec: {communities: [64512:10]}',
    [],
  ],
  [
    'a merged field',
    'x: &x {spec: {addresses: [nope]}}\n<<: *x\n' +
      'apiVersion: metallb.io/v1beta1\nkind: IPAddressPool\nmetadata: {name: a}',
    ['warning 1:1 x', 'error 1:27 nope'],
  ],
]
for (const [name, yaml, expected] of places)
  test(`points at: ${name}`, () => {
    // A pool without an advertisement causes a warning, which another test covers.
    const problems = lint(yaml).problems.filter(
      ({ severity, path }) => severity === 'error' || path !== 'metadata.name',
    )
    const found = problems.map(({ severity, place }) => {
      const { line, column, length, text } = place!
      return `${severity} ${line}:${column} ${text.slice(column - 1, column - 1 + length)}`
    })
    assert.deepEqual(found, expected)
  })

test('a lookalike character is named', () => {
  const hintOf = (yaml: string) => lint(yaml).problems.find(({ severity }) => severity === 'error')?.hint
  assert.equal(hintOf(pool('a', '10.0.0.1–10.0.0.9')), 'character 23 is an en dash (U+2013): write "-"')
  assert.equal(hintOf(pool('a', '10.0.0.0/24\u00a0')), 'character 26 is a no-break space (U+00A0): write a space')
  assert.equal(
    hintOf(pool('a', '{{ .Values.range }}')),
    'this is a template: render it first, for instance with helm template',
  )
})

test('a field in the wrong place gets a hint where it belongs', () => {
  const yaml = pool('a', '10.0.0.0/24', ', autoAssign: false').replace(
    'spec:',
    'avoidBuggyIPs: true\nlabels: {a: b}\nspec:',
  )
  const found = lint(yaml).problems.filter(({ message }) => message.includes('unknown field'))
  assert.deepEqual(
    found.map(({ path, hint }) => `${path}: ${hint}`),
    [
      'metadata.autoAssign: autoAssign belongs in spec',
      'avoidBuggyIPs: avoidBuggyIPs belongs in spec',
      'labels: labels belongs in metadata',
    ],
  )
})

test('a name that is a number does not affect other problems and references', () => {
  const reference =
    'apiVersion: metallb.io/v1beta1\nkind: L2Advertisement\n' +
    'metadata: {name: a}\nspec: {ipAddressPools: ["100", b]}'
  const found = lint(pool('100', '10.0.0.0/24') + pool('b', '10.0.0.1') + reference).problems
  assert.deepEqual(
    found.map(({ severity, path, hint }) => `${severity} ${path}: ${hint}`),
    ['error metadata.name: write name: "100"', 'error spec.addresses[0]: write "10.0.0.1/32" for a single address'],
  )
})

test('a duplicate names the place of the first definition', () => {
  const { problems } = lint(pool('a', '10.0.0.0/24') + pool('a', '10.0.1.0/24'))
  const problem = problems.find(({ severity }) => severity === 'error')
  assert.match(problem!.message, /duplicate definition of IPAddressPool "a", which is defined at x.yaml:3:18 already/)
})

test('passwords are neither in the text nor in the JSON', () => {
  const secret = other('Secret', 's', 'type: kubernetes.io/basic-auth\nstringData: {password: hunter2}')
  const both = peer('passwordSecret: {name: s}') + secret
  const wrong = peer('password: hunter2, peerPort: 99999')
  for (const yaml of [both, wrong, peer('password: hunter2')]) {
    const verdict = lint(yaml)
    assert.ok(!`${verdictText(verdict)}${JSON.stringify(verdictJson(verdict))}`.includes('hunter2'))
  }
  assert.equal(lint(both).valid, true)
  assert.equal(lint(wrong).problems.length, 1)
})

test('password Secrets are checked only if there are Secrets among the objects', () => {
  const asking = peer('passwordSecret: {name: s}')
  assert.deepEqual([lint(asking).valid, lint(asking).notes.length], [true, 1])
  assert.equal(lint(asking + other('Secret', 'else', 'data: {}')).valid, false)
})

test('rules of FRR mode apply only in that mode', () => {
  const two =
    peer('vrf: red') + peer('vrf: red').replace('name: tor', 'name: tor2').replace('myASN: 64500', 'myASN: 64502')
  assert.equal(lint(two).valid, true)
  assert.equal(lint(two, { mode: 'frr' }).valid, false)
  assert.equal(lint(two, { strictNative: true }).valid, false)
})

const parsed = (yaml: string): KubeObject[] => parseObjects(yaml, 'live').map(({ object }) => object)

test('a diff shows created and changed objects without passwords, and that the configuration becomes invalid', () => {
  const live = {
    objects: parsed(pool('a', '10.0.0.0/24') + pool('same', '10.9.0.0/24', ', uid: x') + peer('password: old')),
    unread: [],
  }
  const files = parseObjects(
    pool('a', '10.0.0.0/25') +
      pool('b', '10.0.0.0/30') +
      pool('same', '10.9.0.0/24') +
      peer('password: new, peerPort: 179'),
    'x',
  )
  const found = difference(live, files, options)
  assert.deepEqual(
    found.changes.map(({ action, kind, name }) => `${action} ${kind} ${name}`),
    ['change IPAddressPool a', 'create IPAddressPool b', 'change BGPPeer tor'],
  )
  assert.deepEqual([found.before.valid, found.after.valid], [true, false])
  const text = differenceText(found)
  assert.match(text, /- {4}- 10\.0\.0\.0\/24\n\+ {4}- 10\.0\.0\.0\/25/)
  assert.match(text, /-\s+password: "?\*\*\* \(before\)/)
  assert.match(text, /the configuration becomes invalid/)
  assert.doesNotMatch(text, /: (old|new)$/m)
})

test('a diff between valid configurations shows the change of the resolved configuration', () => {
  const found = difference(
    { objects: parsed(pool('a', '10.0.0.0/24')), unread: [] },
    parseObjects(pool('a', '10.0.0.0/25'), 'x'),
    options,
  )
  assert.ok(found.config.includes('-      - 10.0.0.0-10.0.0.255'), found.config.join('\n'))
  const none = difference(
    { objects: parsed(pool('a', '10.0.0.0/24')), unread: [] },
    parseObjects(pool('a', '10.0.0.0/24'), 'x'),
    options,
  )
  assert.deepEqual([none.changes, none.config], [[], []])
})

test('kinds that may not be read are noted and not checked', async () => {
  const list = async ({ kind }: { kind: string }) => {
    if (kind === 'BFDProfile') throw new KubeError('FORBIDDEN', 'no')
    return kind === 'BGPPeer' ? parsed(peer('bfdProfile: f')) : []
  }
  const live = await readLive({ list: list as never }, 'metallb-system')
  const verdict = check(
    live.objects.map(object => ({ object })),
    { ...options, unread: live.unread },
  )
  assert.deepEqual(
    [verdict.valid, verdict.notes],
    [true, ['BFDProfile objects could not be read, references to them are not checked']],
  )
})

const directory = mkdtempSync(join(tmpdir(), 'validate-'))
after(() => rmSync(directory, { recursive: true }))
const file = (name: string, text: string) => {
  writeFileSync(join(directory, name), text)
  return join(directory, name)
}

/** Returns the exit code and the output. */
async function run(...args: string[]): Promise<[number, string]> {
  const { code, out } = await captureOutput(() => validateCommand(args))
  return [code, out]
}

test('exit codes', async () => {
  const good = file('good.yaml', pool('a', '10.0.0.0/24'))
  const bad = file('bad.yaml', pool('a', 'nope'))
  assert.equal((await run('-f', good))[0], 0)
  assert.equal((await run('-f', good, '-f', bad))[0], 1)
  assert.equal((await run('-f', file('not.yaml', '{')))[0], 2)
  for (const args of [
    [],
    ['--live', '-f', good],
    ['--diff'],
    ['-f', good, '-o', 'xml'],
    ['-f', good, '--bgp-mode', 'x'],
    ['--nope'],
  ])
    assert.equal((await run(...args))[0], 3, args.join(' '))
  assert.equal((await run('--live', '--kubeconfig', join(directory, 'none')))[0], 4)
  for (const nothing of ['', '# later', other('Service', 'a', ''), 'apiVersion: v1\nkind: List\nitems: []'])
    assert.equal((await run('-f', file('nothing.yaml', nothing)))[0], 2, `nothing to check: ${nothing}`)
})

test('a cluster: --live and --diff', async t => {
  const server = await startApiServer({ plainHttp: true })
  t.after(() => server.stop())
  for (const crd of crds)
    server.objects.put({ ...crd, apiVersion: 'apiextensions.k8s.io/v1', kind: customResourceDefinitions.kind })
  server.objects.put(parsed(other('Namespace', 'metallb-system', ''))[0]!)
  const announced =
    'apiVersion: metallb.io/v1beta1\nkind: L2Advertisement\nmetadata: {name: a, namespace: metallb-system}'
  for (const object of parsed(pool('a', '10.0.0.0/24', ', namespace: metallb-system') + announced))
    server.objects.put(object)
  const kubeconfig = file('kubeconfig', server.kubeconfig())
  assert.deepEqual(await run('--live', '--kubeconfig', kubeconfig), [
    0,
    'valid: 1 pool, 1 advertisement, 0 peers, 0 errors, 0 warnings\n',
  ])
  const same = file('same.yaml', pool('a', '10.0.0.0/24'))
  assert.match((await run('--diff', '-f', same, '--kubeconfig', kubeconfig))[1], /^applying the files changes nothing/)
  const worse = file('worse.yaml', pool('b', '10.0.0.0/25'))
  const [code, printed] = await run('--diff', '-f', worse, '--kubeconfig', kubeconfig, '-o', 'json')
  const { valid, validBefore, changes } = JSON.parse(printed)
  assert.deepEqual([code, valid, validBefore, changes.length], [1, false, true, 1])
})
