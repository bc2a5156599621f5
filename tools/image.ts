/**
 * Builds the images without a builder and without a registry, in the OCI image layout build/images:
 *
 *   node tools/image.ts [--arch amd64,arm64] [--out DIR]
 *   skopeo copy --all oci:build/images:speaker docker://REGISTRY/metallb-ts/speaker:TAG
 *
 * The Dockerfile takes the files for its own architecture from here: --layers DIR.
 */
import { parseArgs } from 'node:util'
import { buildBundles, writeImages } from './image/images.ts'
import { ARCHITECTURES, type Architecture, writeLayers } from './image/layers.ts'

const { values } = parseArgs({
  options: { arch: { type: 'string' }, layers: { type: 'string' }, out: { type: 'string', default: 'build/images' } },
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
  const { layout, commit } = await writeImages(values.out, wanted)
  console.log(`${values.out}: ${[...layout.digests.keys()].join(', ')} for ${wanted.join(' and ')}, commit ${commit}`)
}
