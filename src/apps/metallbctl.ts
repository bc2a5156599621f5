/** `metallbctl`. Only the called command is loaded, so that it starts quickly. */

import { nearest } from '../core/text/nearest.ts'
import { commonFlagIn, type Description, EXIT, helpOf } from './cli/command.ts'
import { type CommandName, GROUPS, SUMMARIES } from './cli/summaries.ts'
import { versionText } from './version.ts'

interface Program {
  readonly description: Description
  main(args: string[]): Promise<number>
}

const PROGRAMS: Readonly<Record<CommandName, () => Promise<Program>>> = {
  async bundle() {
    const { BUNDLE, bundleCommand } = await import('./cli/bundle/command.ts')
    return { description: BUNDLE, main: bundleCommand }
  },
  async completion() {
    const { COMPLETION, completionCommand } = await import('./cli/completion.ts')
    return { description: COMPLETION, main: completionCommand }
  },
  async convert() {
    const { CONVERT, convertCommand } = await import('./cli/convert/command.ts')
    return { description: CONVERT, main: convertCommand }
  },
  async demo() {
    const { DEMO, demoCommand } = await import('./cli/demo.ts')
    return { description: DEMO, main: demoCommand }
  },
  async diagnose() {
    const { DIAGNOSE, diagnoseCommand } = await import('./cli/diagnose/command.ts')
    return { description: DIAGNOSE, main: diagnoseCommand }
  },
  async docs() {
    const { DOCS, docsCommand } = await import('./cli/docs.ts')
    return { description: DOCS, main: docsCommand }
  },
  async drain() {
    const { DRAIN, drainCommand } = await import('./cli/maintenance/drain.ts')
    return { description: DRAIN, main: drainCommand }
  },
  async explain() {
    const { EXPLAIN, explainCommand } = await import('./cli/explain/command.ts')
    return { description: EXPLAIN, main: explainCommand }
  },
  async get() {
    const { GET, getCommand } = await import('./cli/get/command.ts')
    return { description: GET, main: getCommand }
  },
  async install() {
    const [{ INSTALL }, { installCommand }] = await Promise.all([
      import('./cli/install/flags.ts'),
      import('./cli/install/command.ts'),
    ])
    return { description: INSTALL, main: installCommand }
  },
  async lab() {
    const { LAB, labCommand } = await import('./cli/lab/command.ts')
    return { description: LAB, main: labCommand }
  },
  async move() {
    const { MOVE, moveCommand } = await import('./cli/maintenance/move.ts')
    return { description: MOVE, main: moveCommand }
  },
  async plan() {
    const { PLAN, planCommand } = await import('./cli/plan/command.ts')
    return { description: PLAN, main: planCommand }
  },
  async probe() {
    const { PROBE, probeCommand } = await import('./cli/probe.ts')
    return { description: PROBE, main: probeCommand }
  },
  async show() {
    const { SHOW, showCommand } = await import('./cli/show.ts')
    return { description: SHOW, main: showCommand }
  },
  async spread() {
    const { SPREAD, spreadCommand } = await import('./cli/maintenance/spread.ts')
    return { description: SPREAD, main: spreadCommand }
  },
  async status() {
    const { STATUS, statusCommand } = await import('./cli/status/command.ts')
    return { description: STATUS, main: statusCommand }
  },
  async test() {
    const { TEST, testCommand } = await import('./cli/failover-test/command.ts')
    return { description: TEST, main: testCommand }
  },
  async ui() {
    const { UI, uiCommand } = await import('./cli/ui.ts')
    return { description: UI, main: uiCommand }
  },
  async undrain() {
    const { UNDRAIN, undrainCommand } = await import('./cli/maintenance/drain.ts')
    return { description: UNDRAIN, main: undrainCommand }
  },
  async validate() {
    const { VALIDATE, validateCommand } = await import('./cli/validate/command.ts')
    return { description: VALIDATE, main: validateCommand }
  },
}

const VERSION = `metallbctl ${versionText()}\n`

function help(): string {
  const width = Math.max(...Object.keys(SUMMARIES).map(name => name.length))
  const groups = Object.entries(GROUPS).map(([heading, summaries]) => {
    const lines = Object.entries(summaries).map(([name, summary]) => `  ${name.padEnd(width)}  ${summary}\n`)
    return `${heading}:\n${lines.join('')}\n`
  })
  return (
    `metallbctl installs, examines and tests MetalLB.\n\n${groups.join('')}` +
    'Run metallbctl COMMAND --help for its examples and flags, metallbctl --version for the version.\n'
  )
}

async function main([name = '', ...args]: string[]): Promise<number> {
  if (Object.hasOwn(PROGRAMS, name)) return run(await PROGRAMS[name as CommandName](), args)
  if (name === '__complete') {
    const { complete } = await import('./cli/complete.ts')
    const describe = async (command: string) =>
      Object.hasOwn(PROGRAMS, command) ? (await PROGRAMS[command as CommandName]()).description : undefined
    process.stdout.write(await complete(args, describe))
    return EXIT.ok
  }
  if (name === 'version' || name === '--version') {
    process.stdout.write(VERSION)
    return EXIT.ok
  }
  if (['help', '-h', '--help'].includes(name)) {
    if (args.length > 0) return main([...args, '--help'])
    process.stdout.write(help())
    return EXIT.ok
  }
  const hint = nearest(name, Object.keys(SUMMARIES))
  const message = `metallbctl: unknown command "${name}"${hint === undefined ? '' : `: ${hint}`}\n\n`
  process.stderr.write(name === '' ? help() : message + help())
  return EXIT.usage
}

/** Flags after `lab exec MACHINE` belong to the program that it runs. */
async function run({ description, main }: Program, args: string[]): Promise<number> {
  const own = description.name === 'lab' && args.includes('exec') ? args.slice(0, args.indexOf('exec') + 2) : args
  const flag = commonFlagIn(own)
  if (flag === undefined) return main(args)
  process.stdout.write(flag === 'help' ? helpOf(description, SUMMARIES[description.name]) : VERSION)
  return EXIT.ok
}

/** How long work that a command has left may go on after its end. */
const EXIT_DELAY_MS = 500

function exitWhenFlushed(): void {
  process.stdout.write('', () => process.stderr.write('', () => process.exit()))
}

/** A closed pipe, as with `| head`, ends the program without an error. */
for (const stream of [process.stdout, process.stderr])
  stream.on('error', (error: NodeJS.ErrnoException) => {
    if (error.code !== 'EPIPE') throw error
    process.exit()
  })

main(process.argv.slice(2)).then(code => {
  process.exitCode = code
  // A query of a dead node's speaker that the command has given up would keep the process for its 10 s of timeout.
  setTimeout(exitWhenFlushed, EXIT_DELAY_MS).unref()
})
