/**
 * Runs labs without root: the program starts itself again inside a user namespace, where it is root and has its own
 * /run for the names of network namespaces. Later commands enter the user namespace of the lab's process.
 */
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync } from 'node:fs'
import { holderOf } from './claim.ts'
import { run } from './command.ts'
import { useSystemTools } from './tools.ts'

const PREPARE = 'mount -t tmpfs -o mode=755 tmpfs /run && ip link set lo up'
const UNSHARE = ['unshare', '--user', '--map-root-user', '--net', '--mount']
/** The capabilities that a lab needs, with their bits of capabilities(7). */
const CAPABILITIES = { NET_ADMIN: 12n, NET_RAW: 13n, SYS_ADMIN: 21n }

/**
 * For commands that create a lab. Returns undefined if this process has the necessary privileges. Otherwise runs the
 * same command in a user namespace and returns its exit code. Rejects if the kernel does not allow that.
 */
export async function withPrivilegesForNewLab(): Promise<number | undefined> {
  useSystemTools()
  if (await mayMakeNamespaces()) return undefined
  const { code, stderr } = await run([...UNSHARE, 'sh', '-ec', PREPARE])
  if (code !== 0) throw new Error(whatIsNeeded(stderr.trim().split('\n').at(-1) || 'refused'))
  return await again([...UNSHARE, 'sh', '-ec', `${PREPARE} && exec "$@"`, 'sh'])
}

/** The same for commands on a running lab. */
export async function withPrivilegesForLab(name: string): Promise<number | undefined> {
  useSystemTools()
  const supervisor = holderOf(name)
  if (supervisor === undefined || process.getuid?.() === 0) return undefined
  return await again(['nsenter', `--target=${supervisor.pid}`, '--user', '--preserve-credentials', '--mount', '--net'])
}

/** True in a user namespace. Other shells can then reach the lab's machines only with `metallbctl lab exec`. */
export function inUserNamespace(): boolean {
  return !/^\s*0\s+0\s+4294967295\s*$/.test(readFileSync('/proc/self/uid_map', 'utf8'))
}

/** Those that a lab needs and this process lacks. In a container that is not privileged, even root lacks some. */
export function missingCapabilities(): string[] {
  const [, effective] = readFileSync('/proc/self/status', 'utf8').match(/^CapEff:\s*(\w+)/m)!
  const has = (bit: bigint) => ((BigInt(`0x${effective}`) >> bit) & 1n) === 1n
  return Object.entries(CAPABILITIES).flatMap(([name, bit]) => (has(bit) ? [] : [name]))
}

async function mayMakeNamespaces(): Promise<boolean> {
  if (process.getuid?.() !== 0 || missingCapabilities().length > 0) return false
  return (await run(['unshare', '--net', 'true'])).code === 0
}

/** `refusal` is the error with which the user namespace failed. */
function whatIsNeeded(refusal: string): string {
  if (process.getuid?.() !== 0)
    return `the lab needs root, or a kernel that allows unprivileged user namespaces (${refusal})`
  const missing = missingCapabilities().map(name => `CAP_${name}`)
  const cause = missing.length > 0 ? `root lacks ${missing.join(' and ')} here` : `they are refused here (${refusal})`
  return `the lab needs network namespaces, but ${cause}: start the container with 'docker run --privileged'`
}

async function again([program = '', ...args]: readonly string[]): Promise<number> {
  const self = [process.execPath, ...process.execArgv, ...process.argv.slice(1)]
  const child = spawn(program, [...args, ...self], { stdio: 'inherit' })
  const pass = (signal: NodeJS.Signals) => child.kill(signal)
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.on(signal, pass)
  const [code] = (await once(child, 'exit')) as [number | null]
  for (const signal of ['SIGINT', 'SIGTERM'] as const) process.off(signal, pass)
  return code ?? 1
}
