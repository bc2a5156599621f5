/** Compares the README and the pages under docs/ with the code: examples are run, tables are compared. */
import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, test } from 'node:test'
import { programFile } from '../../../src/lab/programs.ts'
import { anchorsOf, linkedFiles } from '../../../tools/site/links.ts'
import { filesOfSite } from '../../../tools/site/pages.ts'
import { sidebarOf } from '../../../tools/site/sidebar.ts'

const PAGES = globSync(['*.md', '{docs,examples}/**/*.md'])
const METALLBCTL = programFile('metallbctl')

const directory = mkdtempSync(join(tmpdir(), 'docs-'))
after(() => rmSync(directory, { recursive: true }))

for (const [guide, count] of Object.entries({ 'first-steps': 1, 'check-a-change': 1, troubleshooting: 1 })) {
  const page = readFileSync(`docs/guide/${guide}.md`, 'utf8')
  const folder = join(directory, guide)
  mkdirSync(folder)
  for (const [, name, text] of page.matchAll(/```yaml file=(\S+)\n(.*?)```/gs))
    writeFileSync(join(folder, name!), text!)

  const examples = [...page.matchAll(/```console\n\$ metallbctl (.*?)\n(.*?)```/gs)]
  test(`${guide}.md has examples`, () => assert.equal(examples.length, count))
  for (const [, command, output] of examples)
    test(`metallbctl ${command}`, () => {
      const { stdout, stderr } = metallbctl(command!.split(' '), folder)
      assert.deepEqual([stderr, stdout], ['', output])
    })
}

test('the Services of first-steps.md get the addresses that it says', () => {
  const { stdout } = metallbctl(['plan', '-f', 'first-steps', '-o', 'json'])
  const services: { name: string; addresses: string[] }[] = JSON.parse(stdout).services
  assert.deepEqual(
    services.map(({ name, addresses }) => `${name} ${addresses}`),
    ['dns 192.0.2.10', 'shop 192.0.2.8', 'web 192.0.2.200'],
  )
})

test('the metallbctl commands in shell examples exist', () => {
  const { stdout } = metallbctl(['help'])
  const { stderr } = metallbctl(['lab', 'help'])
  const verbs = new Set([...`${stdout}\n${stderr}`.matchAll(/^ {2}([a-z]+) /gm)].map(([, verb]) => verb))
  const used = PAGES.flatMap(page => [...codeOf(page).matchAll(/^(?:npx )?metallbctl (?:lab )?([a-z]+)/gm)])
  assert.ok(used.length > 5)
  for (const [line, verb] of used) assert.ok(verbs.has(verb), line)
})

test('the guides to installing and switching have no section with commands that no test runs', () => {
  const titlesOf = (page: string) =>
    readFileSync(page, 'utf8')
      .split('\n## ')
      .filter(section => section.includes('```sh'))
      .map(section => section.split('\n')[0])
  assert.deepEqual(['docs/guide/install.md', 'docs/guide/switch.md'].flatMap(titlesOf), [
    'Install with one command', // deploy.test.ts
    'Install from a release', // release-package.test.ts
    'metallbctl', // package.slow.test.ts
    'Images', // image.test.ts
    'Install with Helm', // install-guide.test.ts
    'Install from one file', // install-guide.test.ts
    'Switch with one command', // switch.test.ts
    'Replace only the images', // only-images.test.ts
    'Switch by hand', // install-guide.test.ts
    'Switch back', // install-guide.test.ts
  ])
})

test('the npm scripts named in pages exist', () => {
  const { scripts } = JSON.parse(readFileSync('package.json', 'utf8'))
  const used = PAGES.flatMap(page => [...readFileSync(page, 'utf8').matchAll(/npm run ([a-z:]+)/g)])
  assert.ok(used.length > 3)
  for (const [line, script] of used) assert.ok(Object.hasOwn(scripts, script!), line)
})

test('`kubectl apply -k deploy` applies every manifest', () => {
  const listed = (folder: string) =>
    readFileSync(`deploy/${folder}/kustomization.yaml`, 'utf8').match(/(?<=^ {2}- ).*/gm)
  assert.deepEqual(listed('.'), ['native'])
  assert.deepEqual(listed('native'), ['../crds', '../manifests'])
  for (const folder of ['crds', 'manifests']) {
    const present = globSync('*.yaml', { cwd: `deploy/${folder}`, exclude: ['kustomization.yaml'] })
    const files = listed(folder)?.filter(entry => entry.endsWith('.yaml'))
    assert.deepEqual(files?.sort(), present.sort())
  }
})

test('the table of deploy/README.md lists exactly its folders', () => {
  const [table] = readFileSync('deploy/README.md', 'utf8').split('\n## ')
  const listed = table!.match(/^\| `[^|]*/gm)!.flatMap(cell => cell.match(/[a-z0-9-]+/g)!)
  assert.deepEqual(listed.sort(), globSync('*/', { cwd: 'deploy' }).sort())
})

test('links lead to files and headings that exist', () => {
  const links = [...PAGES, ...globSync('{src,test}/**/README.md')].flatMap(linkedFiles)
  assert.ok(links.length > 500)
})

test('the pages and headings that programs and manifests name exist', () => {
  const sources = globSync(['{src,tools}/**/*.ts', 'deploy/**/*.{yaml,txt,tpl}'], { exclude: ['**/node_modules'] })
  const named = sources.flatMap(file => [...readFileSync(file, 'utf8').matchAll(/(docs\/[\w/-]+\.md)(#[\w-]+)?/g)])
  assert.ok(named.length > 30)
  for (const [link, page, anchor] of named)
    assert.ok(existsSync(page!) && (anchor === undefined || anchorsOf(page!).includes(anchor)), link)
})

test('messages name a page by the command that prints it, because a release has no folder docs', () => {
  for (const file of globSync('src/**/*.ts', { exclude: ['**/*.test.ts'] })) {
    const code = readFileSync(file, 'utf8').replace(/\/\*\*[\s\S]*?\*\/|\/\/ .*/g, '')
    assert.doesNotMatch(code, /(?<!(seeDocs|manualCommand)\(\s*['`])docs\/[\w/-]+\.md/, file)
  }
})

test('metallbctl docs lists the pages, prints one or a section, and names what exists after a mistake', () => {
  assert.match(metallbctl(['docs']).stdout, /^first-steps +First steps$/m)
  assert.equal(metallbctl(['docs', 'reference/bgp']).stdout, readFileSync('docs/reference/bgp.md', 'utf8'))
  assert.match(metallbctl(['docs', 'first-steps', '1-a-pool']).stdout, /^## 1. A pool\n[^#]*# or a prefix[^#]*$/)
  assert.match(metallbctl(['docs', 'first-step']).stderr, /there is no page first-step: .*first-steps/)
  assert.match(metallbctl(['docs', 'first-steps', 'pool']).stderr, /has no section pool, only .*1-a-pool/)
})

test('the command that the installer names prints the upgrade steps of this version', () => {
  const { version } = JSON.parse(readFileSync('package.json', 'utf8'))
  const shown = readFileSync('test/contract/install/clusters/new-version.expected.txt', 'utf8')
  const [, command] = /'metallbctl (docs .*?)'/.exec(shown) ?? assert.fail('the installer names no section')
  assert.match(metallbctl(command!.split(' ')).stdout, /^### Before you upgrade\n/)
  // The command prints the first section of that name.
  const headings = readFileSync('CHANGELOG.md', 'utf8').match(/^##+ .*/gm)!
  const release = headings[headings.indexOf('### Before you upgrade') - 1]!
  assert.ok([`## ${version}`, '## Unreleased'].includes(release), release)
})

function wordsIn(...patterns: string[]): number {
  const pages = globSync(patterns, { exclude: ['**/node_modules'] })
  return pages.flatMap(page => readFileSync(page, 'utf8').match(/\S+/g)!).length
}

test('the READMEs stay short', () => {
  assert.ok(wordsIn('README.md') < 750, 'the first page has 750 words or more')
  const words = wordsIn('README.md', '{bench,deploy,docs,examples,src,test,tools}/**/README.md')
  assert.ok(words <= 37_300, `the READMEs have ${words} words, which is more than 37,300`)
})

test('the manual stays short enough to be read in an evening', () => {
  assert.ok(wordsIn('docs/{concepts,guide}/*.md') <= 24_000, 'the guides and concepts have more than 24,000 words')
  assert.ok(wordsIn('docs/**/*.md') <= 59_700, 'docs has more than 59,700 words')
})

test('a link to a missing file or heading is an error', () => {
  const page = join(directory, 'page.md')
  writeFileSync(page, '[text](gone.md)')
  assert.throws(() => linkedFiles(page), /gone.md does not exist/)
  writeFileSync(page, '# `--flag=3s`\n[text](#--flag3s) [text](#comment)\n```sh\n# comment\n```')
  assert.throws(() => linkedFiles(page), /has no heading #comment/)
})

test('every dependency is explained in docs/decisions', () => {
  const text = globSync('docs/decisions/*.md')
    .map(page => readFileSync(page, 'utf8'))
    .join('\n')
  // Many names are ordinary words or parts of them, so only code, bold text and the column "chosen" count.
  const marked = [...text.matchAll(/(`|\*\*)([^`*\s]+)\1/g)].map(([, , name]) => name!.toLowerCase())
  const rows = readFileSync('docs/decisions/libraries.md', 'utf8').matchAll(/^\|[^|]*\|([^|]*)\|/gm)
  const explained = new Set([...marked, ...[...rows].flatMap(([, chosen]) => chosen!.split(/[\s,]+/))])
  const packages = globSync(['package.json', 'tools/*/package.json']).flatMap(file => {
    const { dependencies, devDependencies } = JSON.parse(readFileSync(file, 'utf8'))
    return Object.keys({ ...dependencies, ...devDependencies }).map(name => name.replace('@types/', ''))
  })
  assert.deepEqual(
    packages.filter(name => !explained.has(name)),
    [],
  )
})

test('links lead from the README to every page, so that the site has it', () => {
  const files = filesOfSite()
  for (const page of PAGES) assert.ok(files.has(page), page)
})

test("the manual's index puts every page into the site's sidebar", () => {
  const sidebar = JSON.stringify(sidebarOf(readFileSync('docs/README.md', 'utf8')))
  for (const page of globSync('docs/{concepts,guide,reference}/*.md')) assert.ok(sidebar.includes(`"/${page}"`), page)
})

test('the files named in ARCHITECTURE exist', () => {
  const files = [...readFileSync('docs/ARCHITECTURE.md', 'utf8').matchAll(/`([\w./-]+\.ts)`/g)].map(([, file]) => file!)
  assert.ok(files.length > 20)
  let folder = ''
  for (const file of files.filter(name => name !== 'index.ts')) {
    if (file.includes('/')) folder = dirname(file)
    // A name without a folder is in the folder of the previous file.
    const path = file.includes('/') ? file : join(folder, file)
    assert.ok(existsSync(path), path)
  }
})

test('ARCHITECTURE lists exactly the folders of the sources', () => {
  const map = readFileSync('docs/ARCHITECTURE.md', 'utf8')
  const listed = [...map.matchAll(/^\| `(src\/[a-z/]+)` \| (.*) \|$/gm)].flatMap(([, folder, parts]) =>
    (parts!.replace(/\([^)]*\)/g, '').match(/(?<=`)[a-z0-9-]+(?=`)/g) ?? []).map(part => `${folder}/${part}`),
  )
  const present = new Set(globSync(['src/*/*/', 'src/control/{controller,speaker,shared}/*/']))
  assert.deepEqual(listed.sort(), [...present].sort())
})

test('the metrics that pages name exist', () => {
  const reference = readFileSync('docs/reference/metrics.md', 'utf8')
  const named = PAGES.flatMap(page => readFileSync(page, 'utf8').match(/\bmetallb_[a-z0-9_]+/g) ?? [])
  assert.ok(named.length > 80)
  for (const metric of named) assert.ok(reference.includes(`\`${metric}\``), metric)
})

function metallbctl(args: readonly string[], cwd = directory) {
  return spawnSync(process.execPath, [METALLBCTL, ...args], { cwd, encoding: 'utf8' })
}

/** The shell examples of a page. */
function codeOf(page: string): string {
  return [...readFileSync(page, 'utf8').matchAll(/```sh\n(.*?)```/gs)].map(([, code]) => code).join('\n')
}
