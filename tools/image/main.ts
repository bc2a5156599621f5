/**
 * Builds the images without a registry, and on Debian and Ubuntu without a builder, in the OCI layout build/images:
 *
 *   node tools/image/main.ts [--arch amd64,arm64] [--out DIR]
 *   skopeo copy --all oci:build/images:speaker docker://REGISTRY/metallb-ts/speaker:TAG
 *
 * The Dockerfile takes the files for its own architecture from here: --layers DIR.
 */
import { parseArgs } from 'node:util'
import { LAYOUT } from './built.ts'
import { findEngine, writeImagesIn } from './container.ts'
import { buildBundles, revision, writeImages } from './images.ts'
import { ARCHITECTURES, type Architecture, OWN_ARCHITECTURE, writeLayers } from './layers.ts'

function readOptions() {
  const { values } = parseArgs({
    options: { arch: { type: 'string' }, layers: { type: 'string' }, out: { type: 'string', default: LAYOUT } },
  })
  const known = Object.keys(ARCHITECTURES)
  const wanted = values.arch ? values.arch.split(',') : values.layers ? [OWN_ARCHITECTURE] : known
  if (!wanted.every(name => known.includes(name)))
    throw new Error(`--arch ${wanted.join()}: there are images for ${known.join(' and ')}`)
  return { ...values, architectures: wanted as Architecture[] }
}

type Options = ReturnType<typeof readOptions>

async function build({ architectures, layers, out }: Options): Promise<void> {
  if (layers !== undefined) {
    await buildBundles()
    await writeLayers(architectures[0]!, layers, console.log)
    return
  }
  const engine = await findEngine(architectures)
  if (engine === undefined) await writeImages(out, architectures, console.log)
  else {
    console.log(`starting a container of Debian (${engine})`)
    writeImagesIn(engine, out, architectures)
  }
  console.log(`${out}: images for ${architectures.join(' and ')}, commit ${revision().commit}`)
}

let options: Options | undefined
try {
  options = readOptions()
  await build(options)
} catch (error) {
  console.error(`metallb: the images were not built: ${(error as Error).message}`)
  process.exitCode = options ? 1 : 2
}
