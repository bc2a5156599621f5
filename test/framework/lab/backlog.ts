import { readFileSync } from 'node:fs'

/**
 * The number of frames that the kernel has dropped between the ends of veth pairs, before they reached a socket. Each
 * processor queues up to net.core.netdev_max_backlog (1000) frames and drops the rest. /proc/net/softnet_stat has one
 * line per processor, with the dropped frames in the second column.
 */
export function backlogDrops(): number {
  const lines = readFileSync('/proc/net/softnet_stat', 'utf8').trim().split('\n')
  return lines.reduce((sum, line) => sum + Number.parseInt(line.split(' ')[1]!, 16), 0)
}
