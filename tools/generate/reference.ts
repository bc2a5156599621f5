// Writes docs/reference from the code. With --check it writes nothing and fails where a page differs.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { annotationsPage } from '../reference/annotations.ts'
import { flagsPage } from '../reference/flags.ts'
import { helmValuesPage, VALUES_FILE } from '../reference/helm-values.ts'
import { metricsPage } from '../reference/metrics.ts'
import { problemsPage } from '../reference/problems.ts'
import { resourcesPage } from '../reference/resources.ts'

const PAGES = [
  ['resources.md', 'the schemas in src/api', resourcesPage],
  ['annotations.md', 'src/api/annotations.ts', annotationsPage],
  ['helm-values.md', VALUES_FILE, helmValuesPage],
  ['flags.md', 'the flags in src/apps', flagsPage],
  ['metrics.md', 'src/ports/metric-table.ts', metricsPage],
  ['problems.md', 'src/inspect/diagnose/problems/table.ts', problemsPage],
] as const

const folder = new URL('../../docs/reference/', import.meta.url)
for (const [name, source, blocks] of PAGES) {
  const file = new URL(name, folder)
  const notice = `<!-- Written by tools/generate/reference.ts from ${source}; change it there. -->`
  const text = `${[notice, ...blocks()].join('\n\n')}\n`
  if (existsSync(file) && readFileSync(file, 'utf8') === text) continue
  if (process.argv.includes('--check')) {
    console.error(`docs/reference/${name} differs from ${source}: run npm run generate -- reference`)
    process.exitCode = 1
  } else {
    mkdirSync(folder, { recursive: true })
    writeFileSync(file, text)
    console.log(`docs/reference/${name} written`)
  }
}
