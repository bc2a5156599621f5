/** What upstream installs: its manifests, and its charts as they render by default. */
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { CACHE } from './programs.ts'
import { whyNotInstalled } from './skip.ts'

/** `install_upstream_files` of tools/setup.sh takes them from upstream's Go module, a folder for each release. */
const RELEASES = join(CACHE, 'upstream-files')

type ReleaseFile = `metallb-${'native' | 'frr' | 'frr-k8s'}.yaml` | 'chart-rendered.yaml' | 'chart-values.yaml'

/** The options of a test that reads these files. */
export const needsUpstream = () => ({ skip: whyNotInstalled(RELEASES) })

/** Such as `0.16.2`, the newest last. */
export function upstreamVersions(): string[] {
  return readdirSync(RELEASES).sort(new Intl.Collator('en', { numeric: true }).compare)
}

export const newestUpstream = (): string => upstreamVersions().at(-1)!

export function readUpstream(file: ReleaseFile, version = newestUpstream()): string {
  return readFileSync(join(RELEASES, version, file), 'utf8')
}

/** What upstream's operator creates is in no module. CONTRIBUTING.md says how to make these files. */
const OPERATOR = resolve(process.env.UPSTREAM_MANIFESTS ?? '.', 'operator')

export const hasUpstreamOperator = existsSync(OPERATOR)

export const NEEDS_UPSTREAM_OPERATOR = {
  skip: !hasUpstreamOperator && "this clone lacks the files of upstream's operator: see CONTRIBUTING.md",
}

/** The objects that upstream's operator creates in frr-k8s mode. */
export const INSTALLED_BY_OPERATOR = '2026-08-installed-frr-k8s.yaml'

export const readUpstreamOperator = (file: string): string => readFileSync(join(OPERATOR, file), 'utf8')
