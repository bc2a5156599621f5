/** The images of an OCI archive or layout. */
import { OciLayout, Registry } from '../../../adapters/install/index.ts'
import { IMAGES, localTag } from '../../../install/index.ts'
import type { LocalImages } from '../../../ports/index.ts'

export function imagesIn(layout: OciLayout, version: string, isPlainHttp: boolean): LocalImages {
  const tag = async () => localTag(version, layout.hashOf(IMAGES))
  return {
    tagFor: tag,
    prepare: tag,
    archive: (architecture, references) => layout.archive(architecture, references),
    push: (name, registry, tag) => new Registry({ registry, isPlainHttp }, tag).push(layout.folder, name),
  }
}

/** What `--images` names. Rejects if that is no archive or layout. */
export async function openImages(path: string, version: string, isPlainHttp: boolean): Promise<LocalImages> {
  const explain = (error: Error) => Promise.reject(new Error(`--images ${path}: ${error.message}`))
  const layout = await OciLayout.open(path).catch(explain)
  const images = imagesIn(layout, version, isPlainHttp)
  async function checkedTag(architectures: readonly string[]) {
    for (const name of IMAGES)
      for (const architecture of architectures) requireImage(layout, name, architecture, version)
    return images.tagFor(architectures)
  }
  return { ...images, tagFor: architectures => checkedTag(architectures).catch(explain) }
}

/** The chart gives the programs flags that another version may not have. */
function requireImage(layout: OciLayout, name: string, architecture: string, version: string): void {
  const labels = layout.labelsOf(name, architecture)
  if (labels === undefined) throw new Error(`it has no ${name} for ${architecture}`)
  const found = labels['org.opencontainers.image.version']
  if (found !== version) throw new Error(`it has version ${found}, and this metallbctl installs ${version}`)
}
