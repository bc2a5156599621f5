/** `metallbctl lab`: a bare-metal cluster in network namespaces on this machine. */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { join } from 'node:path'
import { table } from '../../../adapters/system/terminal.ts'
import {
  holderOf,
  inside,
  type Lab,
  labDirectory,
  netnsOf,
  planLab,
  report,
  runLab,
  runSupervisor,
  sendRequest,
  tearDown,
  withPrivilegesForLab,
  withPrivilegesForNewLab,
} from '../../../lab/index.ts'
import { type Description, EXIT, type Flags, parseCommand, UsageError } from '../command.ts'
import { ownCommand } from '../own-command.ts'
import { answerRequest, labStatus, Usage, VERBS } from './requests.ts'

const OWN_VERBS = [
  ['up', '[--nodes N] [--bare] [--foreground]', 'start a cluster in the background; --bare: without MetalLB'],
  ['exec', 'MACHINE COMMAND [ARGUMENT …]', 'run a command on client, router, control, a node, or pod.NAMESPACE.NAME'],
  ['down', '', 'remove the cluster, also after a crash'],
]

const ROWS = [...OWN_VERBS, ...Object.entries(VERBS).map(([verb, { usage, summary }]) => [verb, usage, summary])]

const NAME = { name: { type: 'string', value: 'NAME', help: 'name of the lab (default lab)' } } as const satisfies Flags
const UP = {
  nodes: { type: 'string', default: '3', value: 'NUMBER', help: 'up: number of nodes' },
  bare: { type: 'boolean', help: 'up: without MetalLB' },
  foreground: { type: 'boolean', help: 'up: stay in the foreground, and remove the lab at the end' },
} as const satisfies Flags

export const LAB: Description = {
  name: 'lab',
  forms: ROWS.map(([verb, usage]) => `${verb} ${usage}`.trimEnd()),
  examples: ['up --nodes 2', 'kill node1'],
  words: ROWS.map(([verb]) => verb!),
  flags: { ...NAME, ...UP },
}

function usage(): string {
  return `usage: metallbctl lab VERB [--name NAME] …\n\n${table(ROWS, '  ')}\n`
}

/** Returns the exit code. */
export async function labCommand([verb = '', ...rest]: string[]): Promise<number> {
  try {
    if (verb === 'up') return await up(rest)
    if (verb === 'exec') return await exec(rest)
    if (verb === 'down') return await down(rest)
    if (Object.hasOwn(VERBS, verb)) return await request(verb, rest)
    throw new Usage(usage())
  } catch (error) {
    const { message, code } = error as NodeJS.ErrnoException
    const isUsage = code === 'USAGE'
    process.stderr.write(isUsage ? `${message.trimEnd()}\n` : `metallbctl lab: ${message}\n`)
    return isUsage || isParseError(error) ? EXIT.usage : EXIT.failed
  }
}

async function up(args: string[]): Promise<number> {
  const { name, values } = parse(args, UP)
  const nodes = parseNodes(String(values.nodes))
  planLab(name, nodes) // throws before anything is created
  const elsewhere = await withPrivilegesForNewLab()
  if (elsewhere !== undefined) return elsewhere
  if (!values.foreground) return await runSupervisor(['lab', 'up', '--foreground', ...args], line => console.log(line))
  const work = async (lab: Lab) => report(`\n${await labStatus(lab)}`)
  await runLab({ name, nodes, metallb: !values.bare }, { work, serve: answerRequest })
  return EXIT.ok
}

async function request(verb: string, args: string[]): Promise<number> {
  const { name, positionals } = parse(args)
  ensureRunning(name)
  console.log(await sendRequest(labDirectory(name), { verb, args: positionals }))
  return EXIT.ok
}

async function exec(args: string[]): Promise<number> {
  const named = args[0] === '--name' ? 2 : args[0]?.startsWith('--name=') ? 1 : 0
  const { name } = parse(args.slice(0, named))
  const [machine, ...command] = args.slice(named)
  if (machine === undefined || command.length === 0) throw new Usage(usage())
  ensureRunning(name)
  const elsewhere = await withPrivilegesForLab(name)
  if (elsewhere !== undefined) return elsewhere
  const netns = netnsOf(name, machine)
  if (!existsSync(`/run/netns/${netns}`)) throw new Error(`lab '${name}' has no machine '${machine}'`)
  const [program, ...rest] = [...inside(netns), ...command]
  const env = { ...process.env, KUBECONFIG: join(labDirectory(name), 'users', 'admin.kubeconfig') }
  const [code] = (await once(spawn(program!, rest, { stdio: 'inherit', env }), 'exit')) as [number | null]
  return code ?? EXIT.failed
}

async function down(args: string[]): Promise<number> {
  const { name } = parse(args)
  const elsewhere = await withPrivilegesForLab(name)
  if (elsewhere !== undefined) return elsewhere
  await tearDown(name)
  console.log(`lab '${name}' is down`)
  return EXIT.ok
}

function ensureRunning(name: string): void {
  if (holderOf(name) === undefined)
    throw new Error(`no lab '${name}' is running: start one with '${ownCommand()} lab up --name ${name}'`)
}

function parse(args: string[], flags: Flags = {}) {
  const { values, positionals } = parseCommand<Flags>({ flags: { ...flags, ...NAME } }, args)
  const name = String(values.name ?? 'lab')
  planLab(name, 1)
  return { name, values, positionals }
}

/** Throws a RangeError if the text is not a number. */
export function parseNodes(text: string): number {
  if (!/^\d+$/.test(text)) throw new RangeError(`--nodes: '${text}' is not a number`)
  return Number(text)
}

function isParseError(error: unknown): boolean {
  return error instanceof RangeError || error instanceof UsageError
}
