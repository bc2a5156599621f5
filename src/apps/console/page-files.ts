/** The files of the page. A bundle contains them: tools/bundle/bundles.ts puts their text in place of the variable. */
import { readFileSync } from 'node:fs'
import { createRequire } from 'node:module'
import { fileURLToPath } from 'node:url'
import type { BuildOptions } from 'esbuild'

export interface PageFiles {
  readonly html: string
  readonly script: string
  readonly style: string
}

const source = (file: string) => fileURLToPath(new URL(`../../page/${file}`, import.meta.url))

/** Options of esbuild for src/page. */
export function pageOptions() {
  return {
    entryPoints: [source('main.tsx'), source('page.css')],
    bundle: true,
    minify: true,
    format: 'esm',
    target: 'es2022',
    jsx: 'automatic',
    jsxImportSource: 'preact',
    loader: { '.woff2': 'binary' },
    outdir: 'page',
    write: false as const,
    legalComments: 'none', // dist/LICENSES.txt has the licences
  } satisfies BuildOptions
}

/** Only a checkout can do this. */
export function buildPage(): PageFiles {
  const { buildSync } = createRequire(import.meta.url)('esbuild') as typeof import('esbuild')
  const { outputFiles } = buildSync(pageOptions())
  const textOf = (end: string) => outputFiles.find(({ path }) => path.endsWith(end))!.text
  return { html: readFileSync(source('index.html'), 'utf8'), script: textOf('.js'), style: textOf('.css') }
}

export function pageFiles(): PageFiles {
  const bundled = process.env.METALLB_BUILD_PAGE
  return bundled === undefined ? buildPage() : (JSON.parse(bundled) as PageFiles)
}
