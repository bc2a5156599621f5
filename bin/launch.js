// Runs a program: the bundle in an installed package, and the sources in a checkout. If this Node.js is too old, the
// checkout's pinned one runs it.
import { spawn } from 'node:child_process'
import { existsSync } from 'node:fs'
import { fileURLToPath, pathToFileURL } from 'node:url'

const PROGRAMS = {
  metallb: { source: 'src/apps/metallb.ts', bundle: 'dist/daemons/metallb.js' },
  metallbctl: { source: 'src/apps/metallbctl.ts', bundle: 'dist/tools/metallbctl.js' },
}
const root = fileURLToPath(new URL('..', import.meta.url))

/** @param {'metallb' | 'metallbctl'} name */
export async function launch(name) {
  const { source, bundle } = PROGRAMS[name]
  const isCheckout = existsSync(root + source)
  const program = root + (isCheckout ? source : bundle)
  process.env.METALLBCTL_SCRIPT ??= process.argv[1] // what the user has started (src/apps/cli/own-command.ts)
  if (isCheckout && !existsSync(`${root}node_modules`)) {
    console.error(`${name} needs the npm packages of this checkout: run 'npm ci' in ${root}`)
    process.exit(1)
  }
  if (Number(process.versions.node.split('.')[0]) >= 26) {
    process.argv[1] = program
    await import(pathToFileURL(program).href) // as a URL, `C:\…` has an unknown scheme, and a path ends at `#`
    return
  }
  const pinned = `${root}node_modules/node/bin/node${process.platform === 'win32' ? '.exe' : ''}`
  if (!existsSync(pinned)) {
    console.error(`${name} needs Node.js 26, and this is ${process.versions.node}: get it from https://nodejs.org`)
    process.exit(1)
  }
  const child = spawn(pinned, [program, ...process.argv.slice(2)], { stdio: 'inherit' })
  for (const signal of ['SIGINT', 'SIGTERM', 'SIGQUIT']) process.on(signal, () => child.kill(signal))
  child.on('exit', (code, signal) => process.exit(code ?? (signal ? 1 : 0)))
}
