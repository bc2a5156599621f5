/** What this build carries for the installer. */
import { relative } from 'node:path'
import { parse, parseAllDocuments } from 'yaml'
import { BundledFiles, CHARTS, CTR_SCRIPT, manifestsFile } from '../../../adapters/install/index.ts'
import type { Product } from '../../../install/index.ts'
import { entriesIn, FLAGS, settingsOf } from '../../configure/input.ts'
import { parseFlags } from '../../flags.ts'
import { BUILD } from '../../version.ts'

/** Only a release has one. tools/bundle/bundles.ts replaces the variable. */
export const RELEASE_REGISTRY = process.env.METALLB_BUILD_REGISTRY || undefined

export function productOf(files = new BundledFiles()): Product {
  const version = BUILD.version || parse(files.read(`${CHARTS.metallb}/Chart.yaml`)).appVersion
  const parsed = new Map<string, object[]>()
  return {
    version,
    registry: RELEASE_REGISTRY,
    chart: files.isInCheckout ? relative('.', files.pathOf(CHARTS.metallb)) : `metallb-chart-${version}.tgz`,
    manifests(flavour) {
      if (!parsed.has(flavour)) {
        const documents = parseAllDocuments(files.read(manifestsFile(flavour)))
        parsed.set(
          flavour,
          documents.flatMap(document => document.toJS() ?? []),
        )
      }
      return JSON.parse(JSON.stringify(parsed.get(flavour)))
    },
    ctrScript: files.read(CTR_SCRIPT),
    job: { entriesIn, settingsOf: jobSettingsOf },
  }
}

function jobSettingsOf(args: readonly string[]) {
  const parsed = parseFlags(FLAGS, args, {})
  if (parsed.kind !== 'run') throw new Error(`the values give the chart's Job an invalid flag: ${args.join(' ')}`)
  return settingsOf(parsed.flags)
}
