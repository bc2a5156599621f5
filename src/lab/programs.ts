/** The command lines of the lab's programs. They run from the bundle if it is up to date, otherwise from the source. */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'

export const ROOT = fileURLToPath(new URL('../../', import.meta.url))

/** Source files by the name of the program. `npm run build` bundles them. */
const PROGRAMS = {
  metallb: 'src/apps/metallb.ts',
  apiserver: 'src/lab/apiserver/main.ts',
  web: 'src/lab/programs/web.ts',
  relay: 'src/lab/programs/relay.ts',
  probe: 'src/lab/programs/probe.ts',
  fetch: 'src/lab/programs/fetch.ts',
}

/** The flags of the images (tools/image/layers.ts). */
export const NODE_FLAGS = [
  // V8's helper threads would delay the threads that answer ARP and BFD.
  '--single-threaded',
  '--max-semi-space-size=1',
  '--optimize-for-size',
  // Otherwise V8 collects no young objects while it marks the old ones, and a burst of work doubles the heap.
  '--no-separate-gc-phases',
  // V8 lets even a small heap grow by 8 MB between full collections. This starts them halfway.
  '--incremental-marking-soft-trigger=50',
  // The snapshot comes with compiled code for all of Node's modules, which V8 refuses under other flags but which stays in memory.
  '--no-node-snapshot',
  // The optimizing compilers take several MB, so they run only for code that is really hot.
  '--invocation-count-for-maglev=20000',
  '--invocation-count-for-turbofan=200000',
]

/** Node refuses flags that its V8 does not have. The npm package also runs on other versions than that of the images. */
const MAJOR = Number.parseInt(process.versions.node, 10)
const KNOWN_FLAGS = NODE_FLAGS.filter(
  flag => !(MAJOR === 20 && flag.includes('turbofan')) && !(MAJOR > 24 && flag.includes('gc-phases')),
)

export function nodeCommand(program: keyof typeof PROGRAMS, args: readonly string[] = []): string[] {
  const source = ROOT + PROGRAMS[program]
  const bundle = `${ROOT}dist/${program === 'metallb' ? 'daemons' : 'tools'}/${program}.js`
  const file = existsSync(source) && !isFresh(bundle) ? source : bundle // the npm package has no sources
  if (!existsSync(file)) throw new Error('the lab needs the npm package or a checkout: one file does not contain it')
  // The flags that save memory cost CPU time, so the lab's own programs run without them.
  const flags = program === 'metallb' ? KNOWN_FLAGS : ['--single-threaded']
  return [process.execPath, ...flags, file, ...args]
}

let sourcesChanged: number | undefined

/** True if the bundle is newer than every source file. Tests with an outdated bundle would miss recent changes. */
export function isFresh(bundle: string): boolean {
  if (!existsSync(bundle)) return false
  sourcesChanged ??= Math.max(...sources().map(file => statSync(file).mtimeMs))
  return statSync(bundle).mtimeMs > sourcesChanged
}

function sources(): string[] {
  const files = readdirSync(`${ROOT}src`, { recursive: true, encoding: 'utf8' })
  return files.filter(file => file.endsWith('.ts')).map(file => join(ROOT, 'src', file))
}
