/** `npm run fuzz`: runs Jazzer.js on each target in turn. Everything happens in one process, without a network. */
import { spawnSync } from 'node:child_process'
import { mkdirSync, writeFileSync } from 'node:fs'
import { dirname, join, resolve } from 'node:path'
import { parseArgs } from 'node:util'
import { buildSync } from 'esbuild'
import { arp } from '../../test/fuzz/arp.ts'
import { bfd } from '../../test/fuzz/bfd.ts'
import { bgp } from '../../test/fuzz/bgp.ts'
import { bgpSession } from '../../test/fuzz/bgp-session.ts'
import { dhcp } from '../../test/fuzz/dhcp.ts'
import { heartbeat } from '../../test/fuzz/heartbeat.ts'
import { memberlist } from '../../test/fuzz/memberlist.ts'
import { ndp } from '../../test/fuzz/ndp.ts'
import { prefixes } from '../../test/fuzz/prefixes.ts'
import type { Target } from '../../test/fuzz/target.ts'
import { seedOf } from './input.ts'

/** By the name of their file. */
const TARGETS: Readonly<Record<string, Target>> = {
  bgp,
  'bgp-session': bgpSession,
  bfd,
  dhcp,
  arp,
  ndp,
  prefixes,
  heartbeat,
  memberlist,
}
const USAGE = `usage: npm run fuzz -- [TARGET…] [--minutes N]
  TARGET     ${Object.keys(TARGETS).join(', ')} (default: all)
  --minutes  how long each target runs (default: 10)`
const JAZZER = resolve('tools/fuzz/node_modules/.bin/jazzer')
/** The dynamic loader of a newer C library, if tools/fuzz.sh found that Jazzer.js needs one. */
const LOADER = process.env.FUZZ_LOADER
const NODE = LOADER ? [LOADER, '--library-path', dirname(LOADER), process.execPath] : [process.execPath]
const SEEDS = 200
/** A longer run of one input counts as a fault. */
const TIMEOUT_MS = 10_000
/** Above the 4096 bytes of a BGP message. */
const MAX_INPUT_BYTES = 5000

function readArguments(): { names: string[]; seconds: number } {
  const options = { minutes: { type: 'string', default: '10' }, help: { type: 'boolean' } } as const
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true })
    if (values.help) {
      console.log(USAGE)
      process.exit(0)
    }
    const unknown = positionals.find(name => !Object.hasOwn(TARGETS, name))
    if (unknown !== undefined) throw new Error(`there is no target ${unknown}`)
    const seconds = Math.ceil(Number(values.minutes) * 60)
    if (!Number.isFinite(seconds) || seconds <= 0) throw new Error(`--minutes ${values.minutes}: not a number above 0`)
    return { names: positionals.length > 0 ? positionals : Object.keys(TARGETS), seconds }
  } catch (error) {
    console.error(`${(error as Error).message}\n${USAGE}`)
    process.exit(2)
  }
}

/** Jazzer.js instruments JavaScript, not TypeScript, and calls the export `fuzz`. */
function bundle(name: string, outfile: string): void {
  const exported = name.replace(/-(.)/g, (_, letter) => letter.toUpperCase())
  const contents = `
    import { ${exported} } from './test/fuzz/${name}.ts'
    import { runInput } from './tools/fuzz/input.ts'
    export const fuzz = input => runInput(${exported}, input)`
  buildSync({ stdin: { contents, resolveDir: '.' }, outfile, bundle: true, platform: 'node', sourcemap: 'inline' })
}

/** Returns whether the run ended without a fault. The corpus stays, so the next run goes on from there. */
function fuzz(name: string, seconds: number): boolean {
  const folder = resolve('build/fuzz', name)
  const corpus = join(folder, 'corpus')
  mkdirSync(corpus, { recursive: true })
  for (let seed = 0; seed < SEEDS; seed++) writeFileSync(join(corpus, `seed-${seed}`), seedOf(TARGETS[name]!, seed))
  const outfile = join(folder, 'target.cjs')
  bundle(name, outfile)
  const jazzerFlags = ['--sync', `--timeout=${TIMEOUT_MS}`, `--includes=${outfile}`]
  const libFuzzerFlags = [
    `-max_total_time=${seconds}`,
    `-max_len=${MAX_INPUT_BYTES}`,
    '-use_value_profile=1', // keeps inputs that come closer to a constant which the code compares with
    '-print_final_stats=1',
  ]
  console.log(`metallb: fuzzing ${name} for ${seconds} s`)
  const [program, ...args] = [...NODE, JAZZER, outfile, corpus, ...jazzerFlags, '--', ...libFuzzerFlags]
  const { status } = spawnSync(program!, args, {
    cwd: folder,
    stdio: 'inherit',
  })
  return status === 0
}

const { names, seconds } = readArguments()
const failed = names.filter(name => !fuzz(name, seconds))
for (const name of names)
  console.log(`${name}: ${failed.includes(name) ? `failed, see above and build/fuzz/${name}` : 'no fault found'}`)
process.exitCode = failed.length === 0 ? 0 : 1
