/**
 * Fills the connection table of its network namespace, with one datagram to each of as many loopback addresses as it
 * holds.
 */
import { createSocket } from 'node:dgram'
import { readFileSync } from 'node:fs'

const entries = Number(readFileSync('/proc/sys/net/netfilter/nf_conntrack_max', 'utf8'))
const socket = createSocket('udp4')
for (let n = 1; n <= entries; n++)
  await new Promise(sent => socket.send('', 9, `127.${n >> 16}.${(n >> 8) & 255}.${n & 255}`, sent))
socket.close()
