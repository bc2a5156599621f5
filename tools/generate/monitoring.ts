// Writes the alerts and dashboards of tools/monitoring into deploy/ and the reference. With --check it writes nothing
// and fails where a file differs.
import { existsSync, readFileSync, writeFileSync } from 'node:fs'
import { DASHBOARDS } from '../monitoring/dashboards.ts'
import { grafanaModel } from '../monitoring/grafana.ts'
import { alertTable, chartTemplate, prometheusRule } from '../monitoring/rules.ts'

const NOTICE = 'Written by tools/generate/monitoring.ts from tools/monitoring/alerts.ts; change it there.'
const PAGE = 'docs/reference/alerts.md'
const urlOf = (path: string) => new URL(`../../${path}`, import.meta.url)
const read = (path: string) => (existsSync(urlOf(path)) ? readFileSync(urlOf(path), 'utf8') : '')

const files = new Map([
  ['deploy/prometheus/common/alerts.yaml', `# ${NOTICE}\n${prometheusRule()}`],
  ['deploy/helm/metallb/templates/_alerts.tpl', `{{/* ${NOTICE} */}}\n${chartTemplate()}`],
  [PAGE, read(PAGE).replace(/^\| alert \|.*\n(\|.*\n)*/m, alertTable)],
])
for (const dashboard of DASHBOARDS) {
  const model = grafanaModel(dashboard)
  const file = `metallb-${dashboard.name}.json`
  // Neither kustomize nor Helm reads files outside its folder.
  files.set(`deploy/grafana/${file}`, `${JSON.stringify(model, null, 1)}\n`)
  files.set(`deploy/helm/metallb/files/dashboards/${file}`, `${JSON.stringify(model)}\n`)
}

for (const [path, text] of files) {
  if (read(path) === text) continue
  if (process.argv.includes('--check')) {
    console.error(`${path} differs from tools/monitoring: run npm run generate -- monitoring`)
    process.exitCode = 1
  } else {
    writeFileSync(urlOf(path), text)
    console.log(`${path} written`)
  }
}
