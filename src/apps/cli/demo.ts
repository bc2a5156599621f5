/** `metallbctl demo`: shows a Service, its address and a failover on a temporary cluster. */

import { style, table } from '../../adapters/system/terminal.ts'
import {
  DEMO_SPEAKER_FLAGS,
  type Lab,
  LabInUse,
  planLab,
  report,
  runDemo,
  runLab,
  runSupervisor,
  withPrivilegesForNewLab,
} from '../../lab/index.ts'
import { type Description, EXIT, type Flags, parseCommand, UsageError, usageOf } from './command.ts'
import { parseNodes } from './lab/command.ts'
import { ensureReachable, openPage } from './lab/page.ts'
import { answerRequest, kubectlHint } from './lab/requests.ts'
import { ownCommand } from './own-command.ts'

const NAME = 'demo'
const FLAGS = {
  keep: { type: 'boolean', default: false, help: 'leave the cluster running, and print commands to try' },
  ui: { type: 'boolean', default: false, help: 'show it on a page with buttons that break it, until Ctrl-C' },
  name: {
    type: 'string',
    value: 'NAME',
    help: 'name of the cluster (default: demo, or demo-2 … if that one runs already)',
  },
  nodes: { type: 'string', default: '3', value: 'NUMBER', help: 'nodes of the cluster, 2 or more' },
} as const satisfies Flags

export const DEMO: Description<typeof FLAGS> = {
  name: 'demo',
  forms: ['[--keep] [--ui] [--name NAME] [--nodes N]'],
  examples: ['--keep --ui'],
  flags: FLAGS,
}

/** Internal: this process keeps the cluster running after the command has ended. */
const SUPERVISOR_FLAG = { staying: { type: 'boolean', default: false, help: '' } } as const satisfies Flags

interface DemoOptions {
  /** Undefined: the first free name of `demo`, `demo-2`, `demo-3` … */
  readonly name: string | undefined
  readonly nodes: number
  readonly keep: boolean
  readonly ui: boolean
  /** This process keeps the cluster running. */
  readonly staying: boolean
}

/** Returns 0 only if every step succeeded. */
export async function demoCommand(args: string[]): Promise<number> {
  let options: DemoOptions
  try {
    options = parseOptions(args)
  } catch (error) {
    process.stderr.write(`metallbctl demo: ${(error as Error).message}\n${usageOf(DEMO)}`)
    return EXIT.usage
  }
  try {
    const elsewhere = await withPrivilegesForNewLab()
    if (elsewhere !== undefined) return elsewhere
    if (options.ui) ensureReachable()
    if (options.keep && !options.staying)
      return await runSupervisor(['demo', '--staying', ...args], line => console.log(line))
    await demo(options)
    return EXIT.ok
  } catch (error) {
    process.stderr.write(`${style('failed', 'red')}: ${(error as Error).message}\n`)
    return EXIT.failed
  }
}

function parseOptions(args: string[]): DemoOptions {
  const { values, positionals } = parseCommand({ flags: { ...FLAGS, ...SUPERVISOR_FLAG } }, args)
  if (positionals.length > 0) throw new UsageError(`unexpected argument "${positionals[0]}"`)
  const nodes = parseNodes(values.nodes)
  planLab(values.name ?? NAME, nodes)
  if (nodes < 2) throw new RangeError('a takeover needs at least 2 nodes')
  return { name: values.name, nodes, keep: values.keep, ui: values.ui, staying: values.staying }
}

async function demo(options: DemoOptions): Promise<void> {
  const end = new AbortController()
  try {
    await runInLab(options, end.signal)
  } finally {
    end.abort()
  }
}

/** The page closes with the signal. */
async function runInLab({ name, nodes, keep, ui }: DemoOptions, signal: AbortSignal): Promise<void> {
  report(style(`A bare-metal cluster on this machine: ${nodes} nodes, a client, a router`, 'bold'))
  const work = async (lab: Lab) => {
    if (ui) await openPage(lab, signal)
    await runDemo(lab, report)
    if (keep) report(whatToTry(lab))
    else if (ui) {
      await lab.heal()
      report('\nThe node is back, and the cluster keeps running: try the buttons in the view Lab. Ctrl-C ends it.')
    }
  }
  const log = (line: string) => void report(`  ${line}`)
  const options = { nodes, log, speakerFlags: DEMO_SPEAKER_FLAGS }
  const use = keep || ui ? { work, serve: answerRequest } : { work }
  if (name !== undefined) return await runLab({ ...options, name }, use)
  for (let count = 1; ; count++) {
    const free = count === 1 ? NAME : `${NAME}-${count}`
    try {
      return await runLab({ ...options, name: free }, use)
    } catch (error) {
      if (!(error instanceof LabInUse)) throw error
      report(`  ${error.message}: it is left alone, and the new one is called ${NAME}-${count + 1}`)
    }
  }
}

function whatToTry(lab: Lab): string {
  const tries = [
    ['status', '', 'owners of the addresses, and faults'],
    ['heal', '', 'start the killed node again'],
    ['kill', 'node1', 'kill another node'],
    ['exec', 'client arping -c 3 192.168.10.200', 'run a command on a machine'],
    ['down', '', 'remove the cluster'],
  ]
  const rows = tries.map(([verb, rest, why]) => [
    `${ownCommand()} lab ${verb} --name ${lab.plan.name} ${rest}`,
    `# ${why}`,
  ])
  return `\n${style('The cluster keeps running. Try:', 'bold')}\n${table(rows, '  ')}\n\n${kubectlHint(lab)}`
}
