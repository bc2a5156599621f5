/** Functions for tests with real sockets. */
import { execFileSync } from 'node:child_process'
import { mayCreateNamespaces } from '../skip.ts'
import { enterFreshNetwork } from './fresh-network.ts'

/**
 * Moves a test run by root into its own network namespace with a loopback interface, so that other processes do not use
 * its ports or change its kernel counters. Call it before opening a socket.
 */
export function isolateLoopback(): void {
  if (!mayCreateNamespaces()) return
  enterFreshNetwork()
  execFileSync('ip', ['link', 'set', 'lo', 'up'])
}
