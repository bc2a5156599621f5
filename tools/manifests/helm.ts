/** Runs `helm template` on the chart. */
import { spawnSync } from 'node:child_process'
import { join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { type Fields, isFields } from '../../src/core/collections/fields.ts'
import { PATH } from '../../test/framework/programs.ts'

export interface Rendered extends Fields {
  kind: string
  metadata: { name: string; namespace?: string; labels?: Record<string, string> }
}

export const NAMESPACE = 'metallb-system'
const CHART = join(import.meta.dirname, '../../deploy/helm/metallb')

/** The objects of a template, whose path counts from the chart's folder. `flags` give the values. */
export function helmTemplate(template: string, flags: readonly string[]): Rendered[] {
  const args = ['template', 'metallb', CHART, `--namespace=${NAMESPACE}`, `--show-only=${template}`, ...flags]
  const { error, status, stdout, stderr } = spawnSync('helm', args, { encoding: 'utf8', env: { ...process.env, PATH } })
  if (error !== undefined) throw new Error(`Helm is needed to generate the manifests: ${error.message}`)
  if (status !== 0) throw new Error(`Helm could not render ${template}: ${stderr}`)
  return parseAllDocuments(stdout)
    .map(document => JSON.parse(JSON.stringify(document), withoutEmptyResources))
    .filter(object => object !== null)
}

function withoutEmptyResources(key: string, value: unknown): unknown {
  return key === 'resources' && isFields(value) && Object.keys(value).length === 0 ? undefined : value
}
