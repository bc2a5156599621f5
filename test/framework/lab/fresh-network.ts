import koffi from 'koffi'
import { NetlinkReader } from '../../../src/adapters/linux/netlink/reader.ts'
import type { NetworkInterface } from '../../../src/ports/index.ts'

const CLONE_NEWNET = 0x40000000

/**
 * Moves this process into its own network namespace, which is deleted when the process ends. Children and threads
 * started afterwards are in it too. Needs root. See unshare(2).
 */
export function enterFreshNetwork(): void {
  const unshare = koffi.load(null).func('int unshare(int flags)')
  if (unshare(CLONE_NEWNET) !== 0) throw new Error(`unshare: errno ${koffi.errno()}`)
}

/** The interfaces of this process's network namespace. */
export function currentInterfaces(): readonly NetworkInterface[] {
  const reader = new NetlinkReader()
  try {
    return reader.current()
  } finally {
    reader.close()
  }
}
