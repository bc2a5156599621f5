/** The pages of the site, also as they are built for a release. */
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { VERSION } from '../../../tools/manifests/version.ts'
import { contentOnSite, filesOfSite, pathOnSite, requireAllPages } from '../../../tools/site/pages.ts'
import { isForUsers, releaseIn, rewritesFor } from '../../../tools/site/release.ts'

const RELEASE = { registry: 'images.test/lb', url: 'https://files.test/lb' }
const PAGES = [...filesOfSite()].filter(page => isForUsers(page) && page.endsWith('.md'))
const onSite = (page: string) => String(contentOnSite(page, RELEASE))

test('each rewrite still finds its text', () => {
  const texts = PAGES.map(page => readFileSync(page, 'utf8'))
  const unused = rewritesFor(RELEASE).filter(([pattern]) => texts.every(text => text.search(pattern) === -1))
  assert.deepEqual(unused, [])
})

test('no page has an example in place of a name, or asks for images', () => {
  const leftOver = /No release is published|example\.com\/metallb-ts|\bVERSION\b|npm run release|#images\)|git\+file/
  for (const page of PAGES) assert.doesNotMatch(onSite(page), leftOver, page)
})

test("the commands name the release's package, chart and manifests", () => {
  const first = `npm install --global --allow-remote=root https://files.test/lb/metallb-${VERSION}.tgz`
  assert.ok(onSite('README.md').includes(`${first}\nmetallbctl install --addresses`))
  const guide = onSite('docs/guide/install.md')
  assert.ok(guide.includes(`helm install metallb oci://images.test/lb/charts/metallb --version ${VERSION} `))
  assert.ok(guide.includes('kubectl apply -f https://files.test/lb/metallb-native'))
  assert.match(onSite('docs/guide/switch.md'), /^metallbctl install --switch$/m)
})

test('without a release the pages stay as they are, and half of its names are an error', () => {
  assert.match(String(contentOnSite('README.md', releaseIn({}))), /No release is published yet/)
  assert.throws(() => releaseIn({ SITE_URL: RELEASE.url }), /needs both SITE_REGISTRY and SITE_URL/)
})

test('a hidden file gets a visible page, and links keep their steps to parent folders', () => {
  assert.equal(pathOnSite('../.devcontainer/devcontainer.json'), '../devcontainer/devcontainer.json.md')
  assert.equal(pathOnSite('./tools/site/.vitepress/.env'), './tools/site/vitepress/env.md')
})

test('a linked file of which the build has made no page is an error', () => {
  const pages = [...filesOfSite()].map(pathOnSite)
  requireAllPages(pages)
  assert.throws(() => requireAllPages(pages.filter(page => page !== 'LICENSE.md')), /has no page for LICENSE$/)
})
