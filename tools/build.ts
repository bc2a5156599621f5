// Writes the bundles to dist/. With --if-stale only where a source is newer than they are.
import { execFileSync } from 'node:child_process'
import { chmod, rename, rm, writeFile } from 'node:fs/promises'
import { type BuildOptions, build } from 'esbuild'
import { pageOptions } from '../src/apps/console/page-files.ts'
import { isFresh } from '../src/lab/index.ts'
import { BUNDLES, bundleOptions, singleFileOptions } from './bundle/bundles.ts'
import { compileArguments, loadThroughCaches } from './bundle/code-caches.ts'
import { licensesOf, packagesOf } from './bundle/licenses.ts'

if (process.argv.includes('--if-stale') && isFresh('dist/daemons/metallb.js')) process.exit()

/** Complete before it takes the place of the old one: a lab that runs starts programs from there. */
const [next, old] = [`dist.${process.pid}.next`, `dist.${process.pid}.old`]
const single = `${next}/metallbctl.cjs`
const bundles: BuildOptions[] = [
  pageOptions(), // is part of metallbctl: here for its licences only
  ...BUNDLES.map(name => bundleOptions(name, `${next}/${name}`)),
  singleFileOptions(single),
]
const built = await Promise.all(bundles.map(options => build({ ...options, metafile: true })))
await writeFile(`${next}/daemons/package.json`, '{ "type": "commonjs" }\n')
loadThroughCaches(`${next}/daemons`)
execFileSync(process.execPath, compileArguments(`${next}/daemons`))
await chmod(single, 0o755)
const metafiles = built.map(({ metafile }) => metafile!)
await writeFile(`${next}/LICENSES.txt`, licensesOf(metafiles))
// For the SBOMs of a release: no scanner finds a package inside a bundle.
const daemons = metafiles.filter(({ outputs }) => `${next}/daemons/metallb.js` in outputs)
await writeFile(`${next}/packages.json`, JSON.stringify({ daemons: packagesOf(daemons), all: packagesOf(metafiles) }))

await rename('dist', old).catch(() => {}) // there is none yet
await rename(next, 'dist').catch(() => {}) // another build was as fast
for (const folder of [next, old]) await rm(folder, { recursive: true, force: true })
