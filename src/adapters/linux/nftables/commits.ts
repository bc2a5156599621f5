/** Tells when any program has changed the nftables ruleset. Needs NET_ADMIN. */
import { endianness } from 'node:os'
import { onReadable } from '../ffi.ts'
import { NETLINK_NETFILTER } from '../netlink/request.ts'
import { subscribeTo } from '../netlink/socket.ts'
import { attachFilter, type Instruction } from '../sockets/packet-socket.ts'

/** The bit of NFNLGRP_NFTABLES. */
const NFTABLES_GROUP = 0x40
/** NFT_MSG_NEWGEN, as a socket filter loads it: always as big-endian. */
const NEW_GENERATION = endianness() === 'LE' ? 0x0f0a : 0x0a0f

/** A transaction of kube-proxy may have thousands of messages. Only the one that ends it wakes this process. */
const ONLY_COMMITS: readonly Instruction[] = [
  [0x28, 0, 0, 4], // ldh [4], the type in struct nlmsghdr
  [0x15, 0, 1, NEW_GENERATION], // jeq
  [0x06, 0, 0, 0xffff], // ret: keep
  [0x06, 0, 0, 0], // ret: drop
]

/** The listener is called after each transaction, or after several. The socket stays open. @throws SystemError */
export function onCommit(listener: () => void): void {
  const socket = subscribeTo(NETLINK_NETFILTER, NFTABLES_GROUP)
  attachFilter(socket.fd, ONLY_COMMITS)
  onReadable(socket.fd, () => {
    while (socket.receive() !== 'none');
    listener()
  })
}
