/** What the images and the npm package contain, as CycloneDX 1.6. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { NpmPackage } from '../bundle/licenses.ts'
import type { Images } from '../image/images.ts'
import { ARCHITECTURES } from '../image/layers.ts'

const read = (file: string) => JSON.parse(readFileSync(file, 'utf8'))

/** All images of an architecture have the same files, and so one SBOM. That of the npm package covers metallbctl. */
export function writeSboms(folder: string, version: string, { debianPackages, debianVersion }: Images): void {
  const write = (name: string, type: string, components: readonly object[]) => {
    const sbom = {
      bomFormat: 'CycloneDX',
      specVersion: '1.6',
      version: 1,
      metadata: { component: { type, name: `metallb-${name}`, version } },
      components,
    }
    writeFileSync(join(folder, `sbom-${name}.cdx.json`), `${JSON.stringify(sbom, null, 2)}\n`)
  }
  const bundled: Record<'daemons' | 'all', NpmPackage[]> = read('dist/packages.json')
  const { packages: locked } = read('package-lock.json')
  const lockedPackage = (name: string): NpmPackage => ({ ...locked[`node_modules/${name}`], name })
  const native = Object.keys(locked[''].optionalDependencies).map(lockedPackage)
  write('npm', 'application', [...bundled.all, ...native].map(npmComponent))
  for (const [architecture, controlFiles] of debianPackages)
    write(`images-${architecture}`, 'container', [
      nodeComponent(lockedPackage('node').version),
      { type: 'operating-system', name: 'debian', version: debianVersion },
      ...controlFiles.map(file => debianComponent(file, debianVersion)),
      ...[...bundled.daemons, lockedPackage(`@koromix/koffi-linux-${ARCHITECTURES[architecture]}`)].map(npmComponent),
    ])
}

function npmComponent({ name, version, license }: NpmPackage): object {
  return {
    type: 'library',
    name,
    version,
    purl: `pkg:npm/${name.replace('@', '%40')}@${version}`,
    licenses: [{ expression: license }],
  }
}

/** Advisories name Node by its CPE. */
function nodeComponent(version: string): object {
  return {
    type: 'application',
    name: 'node',
    version,
    purl: `pkg:generic/node@${version}`,
    cpe: `cpe:2.3:a:nodejs:node.js:${version}:*:*:*:*:*:*:*`,
  }
}

/** Debian's advisories name the source package, which scanners read from `upstream`. */
function debianComponent(controlFile: string, debianVersion: string): object {
  const field = (name: string) => controlFile.match(new RegExp(`^${name}: (\\S+)`, 'm'))?.[1]
  const [name, version] = [field('Package')!, field('Version')!]
  const qualifiers = `arch=${field('Architecture')}&distro=debian-${debianVersion}&upstream=${field('Source') ?? name}`
  return {
    type: 'library',
    name,
    version,
    purl: `pkg:deb/debian/${encodeURIComponent(name)}@${encodeURIComponent(version)}?${qualifiers}`,
  }
}
