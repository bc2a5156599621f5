/** Validates and plans the folders of examples/, and validates the objects that the manual shows. */
import assert from 'node:assert/strict'
import { globSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { parse } from 'yaml'
import { planCommand } from '../../../src/apps/cli/plan/command.ts'
import { type FileObject, parseObjects } from '../../../src/inspect/files/index.ts'
import { type CheckOptions, check } from '../../../src/inspect/validate/index.ts'
import { captureOutput } from '../../../src/testing/system/captured-output.ts'

/** What each example announces, as its page says: Service, address or route, and interfaces or peers. */
const ANNOUNCED: Readonly<Record<string, readonly string[]>> = {
  aggregation: ['web 203.0.113.0/24 router', 'web 203.0.113.1/32 router'],
  bgp: ['web 203.0.113.1/32 router'],
  class: ['web 192.168.10.200 all'],
  communities: ['web 203.0.113.1/32 router', 'wiki 203.0.113.20/32 router'],
  'dual-stack': ['web 192.168.10.200 all', 'web fd00:192:168:10::200 all'],
  gateway: [], // The Gateway's controller creates the Service.
  'home-lab': ['photos 192.168.10.240 all', 'web 192.168.10.200 all'],
  ingress: ['ingress 192.168.10.250 all'],
  interfaces: ['shop 192.168.20.200 eth0.20', 'web 192.168.10.200 eth0'],
  'local-pref': ['web 203.0.113.1/32 router'],
  'node-selectors': ['web 192.168.10.200 all'],
  'pull-request': [], // Its Services are in the cluster.
  'shared-address': ['admin 192.168.10.210 all', 'web 192.168.10.210 all'],
  tenants: ['web 192.168.10.200 all', 'web 192.168.10.220 all'],
  'two-routers': ['web 203.0.113.1/32 router-a,router-b'],
  vrf: ['web 203.0.113.1/32 red'],
  web: [],
}

const NODES = Object.entries({ node1: 'fast', node2: 'slow' }).map(([name, uplink]) => ({
  apiVersion: 'v1',
  kind: 'Node',
  metadata: { name, labels: { 'example.com/role': 'edge', 'example.com/uplink': uplink } },
}))

interface PrintedService {
  readonly name: string
  readonly announcements: { address: string; prefix?: string; peers?: string[]; interfaces?: string[] | 'all' }[]
}

const read = (file: string) => readFileSync(file, 'utf8')
const directory = mkdtempSync(join(tmpdir(), 'examples-'))
after(() => rmSync(directory, { recursive: true }))

for (const folder of globSync('examples/*/'))
  test(`${folder} is valid in every BGP mode, and announces its Services`, async () => {
    const name = folder.split('/')[1]!
    const files = globSync('*.yaml', { cwd: folder, exclude: ['kustomization.yaml'] })
    assert.deepEqual(parse(read(`${folder}/kustomization.yaml`)).resources.sort(), files.sort())

    const objects = files.flatMap(file => parseObjects(read(`${folder}/${file}`), file))
    for (const mode of ['native', 'frr', 'frr-k8s'] as const) assert.deepEqual(problemsOf(objects, mode), [], mode)
    const flags = name === 'class' ? ['--lb-class=example.com/metallb'] : []
    assert.deepEqual(await announcedBy(objects, flags), ANNOUNCED[name])
  })

const BLOCKS = globSync(['*.md', '{docs,examples}/**/*.md']).flatMap(page =>
  [...read(page).matchAll(/^( *)```(\w*)(?: file=(\S+))?\n(.*?)^\1```/gms)].map(([, , language, file, text]) => ({
    page,
    file,
    // A shell example has its objects in a here-document.
    text: language === 'sh' ? (/<<'?(\w+)'?\n(.*?)^\1$/ms.exec(text!)?.[2] ?? text!) : text!,
  })),
)

/** These show an invalid configuration on purpose. */
const INVALID = /autoAsign|no-such-alias/
/** A page may show a pool, its advertisement, its peer and its Service in separate blocks. */
const INCOMPLETE = /^warning: .*(announces this pool|there is no (IPAddressPool|BGPPeer)|is in no pool)/

test("the manual's MetalLB objects are valid", () => {
  const blocks = BLOCKS.filter(({ text }) => text.includes('apiVersion: metallb.io/') && !INVALID.test(text))
  assert.ok(blocks.length > 15)
  const problems = blocks.flatMap(({ page, text }) =>
    problemsOf(parseObjects(text, page), 'native')
      .filter(problem => !INCOMPLETE.test(problem))
      .map(problem => `${page}: ${problem}`),
  )
  // That page diagnoses a Service that stays pending.
  assert.match(problems.join('\n'), /^docs.guide.troubleshooting.md: warning: gets no address: .*only shop$/)
})

test('the manual quotes the files of examples/ as they are', () => {
  const quotes = BLOCKS.filter(({ file }) => file?.startsWith('examples/'))
  assert.ok(quotes.length > 10)
  for (const { page, file, text } of quotes) assert.equal(text, read(file!), `${page} differs from ${file}`)
})

function problemsOf(objects: readonly FileObject[], mode: CheckOptions['mode']): string[] {
  const { problems } = check(objects, { namespace: 'metallb-system', mode })
  return problems.map(({ severity, message }) => `${severity}: ${message}`)
}

/** Plans the objects in a cluster of two nodes, where each Service has a Pod. */
async function announcedBy(written: readonly FileObject[], flags: readonly string[]): Promise<string[]> {
  const objects = written.map(({ object }) => object)
  const slices = objects
    .filter(({ kind }) => kind === 'Service')
    .flatMap(({ metadata: { name, namespace } }) =>
      Object.entries({ IPv4: '10.244.1.5', IPv6: 'fd00:10:244:1::5' }).map(([addressType, address], index) => ({
        apiVersion: 'discovery.k8s.io/v1',
        kind: 'EndpointSlice',
        metadata: { name: `${name}-${index}`, namespace, labels: { 'kubernetes.io/service-name': name } },
        addressType,
        endpoints: [{ addresses: [address], nodeName: 'node1' }],
      })),
    )
  const file = join(directory, 'cluster.json')
  writeFileSync(file, JSON.stringify({ apiVersion: 'v1', kind: 'List', items: [...objects, ...NODES, ...slices] }))
  const { code, out, err } = await captureOutput(() => planCommand(['-f', file, '-o', 'json', ...flags]))
  assert.equal(code, 0, err)
  const services: PrintedService[] = JSON.parse(out).services
  const lines = services.flatMap(({ name, announcements }) =>
    announcements.map(
      ({ address, prefix, peers, interfaces }) => `${name} ${prefix ?? address} ${peers ?? interfaces}`,
    ),
  )
  return [...new Set(lines)].sort()
}
