/** The command lines of the lab's programs. They run from the bundle if it is up to date, otherwise from the source. */
import { existsSync, readdirSync, statSync } from 'node:fs'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { START_FLAGS } from '../adapters/system/node-flags.ts'

export const ROOT = fileURLToPath(new URL('../../', import.meta.url))

/** Source files by the name of the program. `npm run build` bundles them. */
const PROGRAMS = {
  metallb: 'src/apps/metallb.ts',
  metallbctl: 'src/apps/metallbctl.ts',
  apiserver: 'src/lab/apiserver/main.ts',
  web: 'src/lab/programs/web.ts',
  relay: 'src/lab/programs/relay.ts',
  probe: 'src/lab/programs/probe.ts',
  download: 'src/lab/programs/download.ts',
  fetch: 'src/lab/programs/fetch.ts',
}

export function programFile(program: keyof typeof PROGRAMS): string {
  const source = ROOT + PROGRAMS[program]
  const bundle = `${ROOT}dist/${program === 'metallb' ? 'daemons' : 'tools'}/${program}.js`
  const file = existsSync(source) && !isFresh(bundle) ? source : bundle // the npm package has no sources
  if (!existsSync(file)) throw new Error('the lab needs the npm package or a checkout: one file does not contain it')
  return file
}

export function nodeCommand(program: keyof typeof PROGRAMS, args: readonly string[] = []): string[] {
  // The flags that save memory cost CPU time, so the lab's own programs run without them.
  const flags = program === 'metallb' ? START_FLAGS : ['--single-threaded']
  return [process.execPath, ...flags, programFile(program), ...args]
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
