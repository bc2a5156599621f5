import type { NetworkInterface } from '../../../ports/index.ts'
import { NetlinkReader } from './reader.ts'

/**
 * The returned function gives the same array until an interface changes. A read takes a few dozen notifications, so a
 * rare caller needs several. The socket stays open.
 */
export function interfaceList(reads = 1): () => readonly NetworkInterface[] {
  const reader = new NetlinkReader()
  let interfaces = reader.current()
  return () => {
    const now = performance.now()
    for (let count = 0; count < reads; count++) reader.read(now)
    if (reader.takeChanges(now).length > 0) interfaces = [...reader.current()]
    return interfaces
  }
}
