/** Functions for tests with real sockets. */
import { execFileSync } from 'node:child_process'
import { enterFreshNetwork } from './fresh-network.ts'

/**
 * Moves a test run by root into its own network namespace with a loopback interface, so that other processes do not use
 * its ports or change its kernel counters. Call it before opening a socket.
 */
export function isolateLoopback(): void {
  if (process.getuid?.() !== 0) return
  enterFreshNetwork()
  execFileSync('ip', ['link', 'set', 'lo', 'up'])
}
