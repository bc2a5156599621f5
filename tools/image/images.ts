/** Builds the bundles, and of them the images that the Dockerfile describes. */
import { globSync, readFileSync, rmSync } from 'node:fs'
import { parseEnv } from 'node:util'
import { buildInfo } from '../bundle/build-info.ts'
import { CODE, git } from '../git.ts'
import { readImages } from './dockerfile.ts'
import { type Architecture, DEBIAN_STATUS, OS_RELEASE, type Progress, writeLayers } from './layers.ts'
import { ImageLayout, type Layer } from './layout.ts'
import { runProgram } from './program.ts'

export interface Images {
  readonly layout: ImageLayout
  /** Ends with `-dirty` if there are changes that are not committed. */
  readonly commit: string
  /** For each architecture, the control file of each Debian package in the images. */
  readonly debianPackages: ReadonlyMap<Architecture, readonly string[]>
  /** Such as `12`. */
  readonly debianVersion: string
}

export async function writeImages(
  dir: string,
  architectures: readonly Architecture[],
  progress?: Progress,
): Promise<Images> {
  const { version } = buildInfo('.')
  const { commit, seconds } = revision()
  const args = { METALLB_BUILD_VERSION: version, METALLB_BUILD_COMMIT: commit }
  progress?.('bundling the programs')
  await buildBundles(args)
  const layout = new ImageLayout(dir, new Date(seconds * 1000))
  const debianPackages = new Map<Architecture, string[]>()
  let debianVersion = ''
  const layersOf = async (architecture: Architecture): Promise<[Architecture, Layer[]]> => {
    const folder = `${dir}.${architecture}`
    const parts = await writeLayers(architecture, folder, progress)
    const layers = await Promise.all(parts.map(part => layout.addLayer(part)))
    const controlFiles = globSync(`${folder}/runtime/${DEBIAN_STATUS}/*`).map(file => readFileSync(file, 'utf8'))
    debianPackages.set(architecture, controlFiles.sort())
    debianVersion = parseEnv(readFileSync(`${folder}/runtime/${OS_RELEASE}`, 'utf8')).VERSION_ID!
    rmSync(folder, { recursive: true })
    return [architecture, layers]
  }
  const builds = architectures.map(layersOf)
  await Promise.allSettled(builds) // so that no progress is printed after an error
  const layers = new Map(await Promise.all(builds))
  for (const [name, config] of readImages(args)) layout.addImage(name, config, layers)
  layout.finish()
  return { layout, commit, debianPackages, debianVersion }
}

export async function buildBundles(env: Readonly<Record<string, string>> = {}): Promise<void> {
  await runProgram([process.execPath, 'tools/build.ts'], { env })
}

/** The commit that the images name, and its time. */
export function revision(): { commit: string; seconds: number } {
  const { commit } = buildInfo('.')
  return {
    commit: git('status', '--porcelain', '--untracked-files=no', '--', CODE) === '' ? commit : `${commit}-dirty`,
    seconds: Number(process.env.SOURCE_DATE_EPOCH || git('log', '-1', '--format=%ct')),
  }
}
