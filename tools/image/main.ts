/**
 * Builds the images without a registry, and on Debian without a builder, in the OCI image layout build/images:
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
import { ARCHITECTURES, type Architecture, writeLayers } from './layers.ts'

const { values } = parseArgs({
  options: { arch: { type: 'string' }, layers: { type: 'string' }, out: { type: 'string', default: LAYOUT } },
})
const known = Object.keys(ARCHITECTURES) as Architecture[]
const own = known.filter(name => ARCHITECTURES[name] === process.arch)
const wanted = values.arch ? (values.arch.split(',') as Architecture[]) : values.layers ? own : known
if (!wanted.every(name => known.includes(name))) {
  console.error(`--arch ${wanted.join()}: there are images for ${known.join(' and ')}`)
  process.exit(2)
}

if (values.layers !== undefined) {
  await buildBundles()
  await writeLayers(wanted[0]!, values.layers)
} else {
  const engine = await findEngine().catch(error => {
    console.error(`metallb: ${error.message}`)
    process.exit(1)
  })
  if (engine === undefined) await writeImages(values.out, wanted)
  else await writeImagesIn(engine, values.out, wanted)
  console.log(`${values.out}: images for ${wanted.join(' and ')}, commit ${revision().commit}`)
}
