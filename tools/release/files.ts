/** The files of a release that carry metallbctl and the images, and the checksums of all. */
import { createHash } from 'node:crypto'
import { copyFileSync, existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { join, resolve } from 'node:path'
import { stringify } from 'yaml'
import { must } from '../../src/lab/index.ts'
import { buildBundles } from '../image/images.ts'

export const CHECKSUMS = 'SHA256SUMS'
export const SIGNATURE = `${CHECKSUMS}.sigstore.json`
export const DIGESTS = 'digests.txt'
const SINGLE_FILE = 'metallbctl.cjs'
/** With these options of tar, the same files give the same archive. */
const REPRODUCIBLE = ['--sort=name', '--owner=0', '--group=0', '--numeric-owner', '--mtime=@0']

export function sha256(content: string | Buffer): string {
  return createHash('sha256').update(content).digest('hex')
}

/** The OCI archive for `metallbctl install --images`. */
export async function writeImageArchive(folder: string, version: string, layout: string): Promise<void> {
  const archive = join(folder, `metallb-images-${version}.tar`)
  await must(['tar', '-cf', archive, ...REPRODUCIBLE, '-C', layout, 'oci-layout', 'index.json', 'blobs'])
}

interface Build {
  readonly version: string
  readonly commit: string
  /** From where `metallbctl install` takes the images. */
  readonly registry: string
}

/** The npm package, the single file and the plugin for krew. `url` is that of the folder. */
export async function writePrograms(folder: string, url: string, { version, commit, registry }: Build): Promise<void> {
  const env = { METALLB_BUILD_COMMIT: commit, METALLB_BUILD_REGISTRY: registry }
  try {
    await buildBundles(env)
    // npm 10 runs the script `prepare` in spite of the flag, and so builds again.
    await must(['npm', 'pack', '--ignore-scripts', '--silent', `--pack-destination=${folder}`], { env })
    copyFileSync(`dist/${SINGLE_FILE}`, join(folder, SINGLE_FILE))
    await writeKrewPlugin(folder, version, url)
  } finally {
    // The metallbctl of this checkout must not take itself for the release's.
    await buildBundles()
  }
}

/** The manifest for krew, kubectl's plugin manager, and the archive that it names. `url` is that of the folder. */
async function writeKrewPlugin(folder: string, version: string, url: string): Promise<void> {
  const archive = `kubectl-metallb-${version}.tar.gz`
  const files = ['LICENSE', '-C', resolve('dist'), 'LICENSES.txt', SINGLE_FILE]
  await must(['tar', '-czf', join(folder, archive), ...REPRODUCIBLE, ...files])
  const platform = {
    // Windows does not start a script by its first line.
    selector: { matchExpressions: [{ key: 'os', operator: 'In', values: ['linux', 'darwin'] }] },
    uri: `${url}/${archive}`,
    sha256: sha256(readFileSync(join(folder, archive))),
    bin: SINGLE_FILE,
  }
  const plugin = {
    apiVersion: 'krew.googlecontainertools.github.com/v1alpha2',
    kind: 'Plugin',
    metadata: { name: 'metallb' },
    spec: {
      version: `v${version}`,
      shortDescription: 'Install, examine and test MetalLB',
      description: 'Says why a Service has no address or is unreachable, and what a change would do.',
      caveats: 'Needs Node.js 26 or newer.',
      platforms: [platform],
    },
  }
  writeFileSync(join(folder, 'krew-metallb.yaml'), stringify(plugin))
}

/** As `sha256sum --check` reads them. */
export function writeChecksums(folder: string): void {
  const lines = readdirSync(folder)
    .sort()
    .map(file => `${sha256(readFileSync(join(folder, file)))}  ${file}\n`)
  writeFileSync(join(folder, CHECKSUMS), lines.join(''))
}

/** Removes the files of an earlier release from the folder, and leaves all others. */
export function removeRelease(folder: string): void {
  if (!existsSync(join(folder, DIGESTS)) || !existsSync(join(folder, CHECKSUMS))) return
  const listed = readFileSync(join(folder, CHECKSUMS), 'utf8').match(/(?<= {2})[\w.-]+$/gm) ?? []
  for (const file of [...listed, CHECKSUMS, SIGNATURE]) rmSync(join(folder, file), { force: true })
}
