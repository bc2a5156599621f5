/** Paths start at the repository's root, where tools/site.sh runs VitePress. */
import { readFileSync } from 'node:fs'
import { resolve } from 'node:path'
import { slug } from 'github-slugger'
import { defineConfig, type MarkdownRenderer } from 'vitepress'
import { PAGES_FOLDER, requireAllPages } from '../pages.ts'
import { sidebarOf } from '../sidebar.ts'
import { MINI_SEARCH } from './search.ts'

const { version, description } = JSON.parse(readFileSync('package.json', 'utf8'))

/** The search leaves out source files and the pages for contributors. */
const NOT_SEARCHED =
  /^(src|test|tools|deploy|bench|github|devcontainer|LICENSE|CONTRIBUTING|docs\/(decisions|ARCHITECTURE|release))/

export default defineConfig({
  title: 'MetalLB in TypeScript',
  description,
  head: [['link', { rel: 'icon', href: 'data:,' }]], // so that browsers request none
  base: process.env.SITE_BASE,
  srcDir: resolve(PAGES_FOLDER),
  outDir: resolve('build/site'),
  cacheDir: resolve('build/site-cache'),
  markdown: {
    // Angle brackets, braces and the colons of IPv6 addresses are text.
    html: false,
    attrs: { disable: true },
    anchor: { slugify: slug },
    config: markdown => markdown.disable('emoji').use(showFileNames).use(keepAnchors).use(markFlags).use(labelCells),
  },
  vite: { build: { chunkSizeWarningLimit: 2000 } }, // the search index, which is loaded on demand
  buildEnd: ({ pages }) => requireAllPages(pages),
  themeConfig: {
    nav: [
      { text: 'Manual', link: '/docs/' },
      { text: 'Examples', link: '/examples/' },
      { text: `Changelog (${version})`, link: '/CHANGELOG' },
    ],
    sidebar: sidebarOf(readFileSync('docs/README.md', 'utf8')),
    outline: [2, 3],
    search: {
      provider: 'local',
      options: {
        detailedView: true,
        miniSearch: MINI_SEARCH,
        _render: (text, page, markdown) => (NOT_SEARCHED.test(page.relativePath) ? '' : markdown.render(text, page)),
      },
    },
  },
})

/** Puts the NAME of `file=NAME` above a code block. */
function showFileNames({ renderer, utils }: MarkdownRenderer): void {
  const render = renderer.rules.fence!
  renderer.rules.fence = (tokens, index, ...rest) => {
    const [language, file] = tokens[index].info.split(' file=')
    tokens[index].info = language
    const caption = file ? `<p class="file-name">${utils.escapeHtml(file)}</p>` : ''
    return caption + render(tokens, index, ...rest)
  }
}

/** VitePress rewrites the anchors of links by its own rules, so that #--fast-failover would miss its heading. */
function keepAnchors({ renderer }: MarkdownRenderer): void {
  const render = renderer.rules.link_open!
  renderer.rules.link_open = (tokens, index, ...rest) => {
    const anchor = tokens[index].attrGet('href')?.match(/#[\w-]+$/)?.[0]
    const html = render(tokens, index, ...rest)
    return anchor ? html.replace(/(?<=href="[^"#]*)#[^"]*/, anchor) : html
  }
}

/** Browsers break a line after any hyphen. The style sheet forbids that within the flags that this marks. */
function markFlags({ renderer }: MarkdownRenderer): void {
  const render = renderer.rules.code_inline!
  renderer.rules.code_inline = (...args) =>
    render(...args).replace(/(?<=[> ])(-- )?--?[a-z][\w-]*/g, '<span class="flag">$&</span>')
}

/** Gives each cell its column's heading, because a phone shows the cells of a row below each other. */
function labelCells({ core }: MarkdownRenderer): void {
  core.ruler.push('label-cells', ({ tokens }) => {
    let headings: string[] = []
    let column = 0
    for (const [index, token] of tokens.entries()) {
      if (token.type === 'table_open') headings = []
      if (token.type === 'th_open') headings.push(tokens[index + 1].content.replaceAll('`', ''))
      if (token.type === 'tr_open') column = 0
      if (token.type === 'td_open') token.attrSet('data-heading', headings[column++])
    }
  })
}
