/**
 * The chart, the manifests and the scripts of the installer, and the manual. A bundle contains them:
 * tools/bundle/bundles.ts puts their compressed text in place of the variable. A checkout reads its own files.
 */
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs'
import { dirname, join, relative } from 'node:path'
import { brotliCompressSync, brotliDecompressSync, constants } from 'node:zlib'
import { CHANGELOG } from '../../core/text/manual.ts'
import { temporaryFolder } from '../system/temporary-folder.ts'

export const CHARTS = { metallb: 'deploy/helm/metallb', 'print-values': 'src/adapters/install/print-values' }
export const CTR_SCRIPT = 'src/adapters/install/node-ctr.sh'
export const manifestsFile = (flavour: string): string => `deploy/all-in-one/metallb-${flavour}.yaml`
const FLAVOURS = ['native', 'native-high-availability', 'frr', 'frr-k8s']

const checkout = () => join(import.meta.dirname, '../../..')

/** Their paths from that folder, sorted, and with slashes on Windows too. */
export function filesUnder(folder: string): string[] {
  return readdirSync(folder, { recursive: true, withFileTypes: true })
    .filter(entry => entry.isFile())
    .map(({ parentPath, name }) => relative(folder, join(parentPath, name)).replaceAll('\\', '/'))
    .sort()
}

const filesIn = (folder: string) => filesUnder(join(checkout(), folder)).map(path => `${folder}/${path}`)

const isPageOfManual = (path: string) => /^docs\/(?!decisions\/).*\.md$/.test(path)

export function packFiles(): string {
  const paths = [
    ...Object.values(CHARTS).flatMap(filesIn),
    ...FLAVOURS.map(manifestsFile),
    CTR_SCRIPT,
    ...filesIn('docs').filter(isPageOfManual),
    CHANGELOG,
  ]
  const texts = Object.fromEntries(paths.map(path => [path, readFileSync(join(checkout(), path), 'utf8')]))
  const params = { [constants.BROTLI_PARAM_QUALITY]: 9 } // the default takes seconds
  return brotliCompressSync(JSON.stringify(texts), { params }).toString('base64')
}

export class BundledFiles {
  /** By path. Undefined in a checkout. */
  readonly #texts: Readonly<Record<string, string>> | undefined
  #root: string | undefined

  constructor(packed = process.env.METALLB_BUILD_INSTALLER_FILES) {
    if (packed !== undefined) this.#texts = JSON.parse(brotliDecompressSync(Buffer.from(packed, 'base64')).toString())
  }

  get isInCheckout(): boolean {
    return this.#texts === undefined
  }

  manualPages(): string[] {
    const paths = this.#texts ? Object.keys(this.#texts) : filesIn('docs')
    return [...paths.filter(isPageOfManual), CHANGELOG]
  }

  read(path: string): string {
    return this.#texts ? this.#texts[path]! : readFileSync(join(checkout(), path), 'utf8')
  }

  /** Helm needs real files, so a bundle writes them to a temporary folder. */
  pathOf(path: string): string {
    this.#root ??= this.#texts ? unpack(this.#texts) : checkout()
    return join(this.#root, path)
  }
}

function unpack(texts: Readonly<Record<string, string>>): string {
  const root = temporaryFolder()
  for (const [path, text] of Object.entries(texts)) {
    mkdirSync(dirname(join(root, path)), { recursive: true })
    writeFileSync(join(root, path), text)
  }
  return root
}
