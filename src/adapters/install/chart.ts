import { cpSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { PLACEHOLDER_REGISTRY } from '../../core/kubernetes/images.ts'
import { temporaryFolder } from '../system/temporary-folder.ts'
import { type BundledFiles, CHARTS } from './bundled-files.ts'
import { exec, requireProgram } from './programs.ts'
import { dockerConfigFor } from './pull-secret.ts'

/** The copy takes its images from the registry by default. */
export function copyChart(files: BundledFiles, folder: string, registry: string): void {
  cpSync(files.pathOf(CHARTS.metallb), folder, { recursive: true })
  const values = files.read(`${CHARTS.metallb}/values.yaml`).replaceAll(PLACEHOLDER_REGISTRY, registry)
  writeFileSync(join(folder, 'values.yaml'), values)
}

export async function pushChart(
  files: BundledFiles,
  { registry, version, isPlainHttp }: { registry: string; version: string; isPlainHttp: boolean },
): Promise<void> {
  await requireProgram('helm')
  const folder = temporaryFolder()
  const chart = join(folder, 'metallb')
  copyChart(files, chart, registry)
  await exec(['helm', 'package', chart, `--version=${version}`, `--app-version=${version}`, `--destination=${folder}`])

  // Helm does not find the login of skopeo, which has pushed the images. A registry may also need none.
  const login = await dockerConfigFor(registry.split('/')[0]!).catch(() => btoa('{}'))
  writeFileSync(join(folder, 'login.json'), login, { encoding: 'base64', mode: 0o600 })
  const flags = [`--registry-config=${join(folder, 'login.json')}`, `--plain-http=${isPlainHttp}`]
  await exec(['helm', 'push', join(folder, `metallb-${version}.tgz`), `oci://${registry}/charts`, ...flags])
}
