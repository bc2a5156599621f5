/** The interface to a router in its own namespace, independent of the program. */
import { rmSync } from 'node:fs'
import type { TcpAoKey } from '../../../src/core/config/index.ts'
import { must, run } from '../../../src/lab/index.ts'

export const OURS = { ipv4: '10.20.0.1', ipv6: 'fd20::1' }
export const THEIRS = { ipv4: '10.20.0.2', ipv6: 'fd20::2' }

/** The operations that the tests need. */
export interface Router {
  start(): Promise<void>
  /** Kills it with SIGKILL. It can be started again. */
  kill(): Promise<void>
  stop(): Promise<void>
  /** Stops it from reading and writing, while its kernel keeps the connections. `thaw` continues it. */
  freeze(): void
  thaw(): void
  /** The prefixes that it has accepted. */
  prefixes(family: 'ipv4' | 'ipv6'): Promise<string[]>
}

/** The router's configuration for the session with us. */
export interface RouterConfig {
  readonly netns: string
  /** The family of the connection. */
  readonly over: 'ipv4' | 'ipv6'
  readonly ourAsn: number
  readonly asn: number
  readonly password?: string
  /** Only for BIRD 2.17: our TCP-AO keys. It prefers the first. */
  readonly aoKeys?: readonly TcpAoKey[]
  /** RFC 5082 */
  readonly gtsm?: boolean
  /** Default: the two ends of the link. */
  readonly between?: { readonly us: string; readonly them: string }
  /** Only for BIRD, which does not read the kernel's routes: the gateway to us. */
  readonly via?: string
  /** The number of hops to us, if it is not 1. */
  readonly hops?: number
  /** Uses BFD with 50 ms × 3. GoBGP has no BFD. */
  readonly bfd?: boolean
  /** Only for GoBGP: keeps routes while we restart. The others do so by default. */
  readonly gracefulRestart?: boolean
  /** Only for FRR: accepts IPv4 routes with IPv6 next hops (RFC 8950). BIRD and GoBGP accept them by default. */
  readonly extendedNextHop?: boolean
  /** For BIRD and GoBGP: accepts several paths of a prefix (RFC 7911). FRR does so by default. */
  readonly addPath?: boolean
  /** Whether the router opens connections. Otherwise it only accepts ours. */
  readonly dials?: boolean
}

/** Creates the namespace and connects it to this process, which must already be in its own network namespace. */
export async function linkTo(netns: string): Promise<void> {
  await run(['ip', 'netns', 'delete', netns])
  await must(['ip', 'netns', 'add', netns])
  // The index is higher than those of interfaces that a test adds. A socket without an interface then uses a wrong one,
  // and the test fails.
  const link = `link add eth0 index 100 type veth peer name eth0 netns ${netns}`
  const ours = ['link set lo up', link, ...addresses(OURS)]
  await must(['ip', '-batch', '-'], { input: ours.join('\n') })
  await must(['ip', '-n', netns, '-batch', '-'], { input: ['link set lo up', ...addresses(THEIRS)].join('\n') })
}

export async function unlink(netns: string): Promise<void> {
  await must(['ip', 'netns', 'delete', netns])
  rmSync(`/run/netns/${netns}`, { force: true })
}

function addresses({ ipv4, ipv6 }: typeof OURS): string[] {
  return [`addr add ${ipv4}/24 dev eth0`, `addr add ${ipv6}/64 dev eth0 nodad`, 'link set eth0 up']
}
