/** Receives what rules with `log group` report (nfnetlink_log), without any byte of the packets. Needs NET_ADMIN. */
import { onReadable, SystemError } from '../ffi.ts'
import { attributesOf, encodeRequest, NETLINK_NETFILTER, NetlinkClient, readText } from '../netlink/request.ts'

const NFULNL_MSG_CONFIG = 0x401
const NFULA_CFG_CMD = 1
const NFULA_CFG_MODE = 2
const NFULA_PREFIX = 10
const BIND = Uint8Array.of(1)
/** struct nfulnl_msg_config_mode, with NFULNL_COPY_META */
const WITHOUT_CONTENTS = Uint8Array.of(0, 0, 0, 0, 1, 0)
/** The size of struct nfgenmsg. */
const HEADER = 4

/**
 * The listener gets the prefixes of the rules that have matched, or `lost` if too many packets came at once. The socket
 * stays open. @throws SystemError if the kernel lacks the module, or another process has the group
 */
export function joinLogGroup(group: number, listener: (prefixes: readonly string[] | 'lost') => void): void {
  const netlink = new NetlinkClient(NETLINK_NETFILTER)
  const header = Uint8Array.of(0, 0, group >> 8, group & 0xff)
  const request = encodeRequest(NFULNL_MSG_CONFIG, header, [
    [NFULA_CFG_CMD, BIND],
    [NFULA_CFG_MODE, WITHOUT_CONTENTS],
  ])
  try {
    netlink.change(`join the log group ${group}`, request)
  } catch (error) {
    netlink.close()
    throw error
  }
  onReadable(netlink.fd, () => listener(readPrefixes(netlink)))
}

function readPrefixes(netlink: NetlinkClient): string[] | 'lost' {
  try {
    return Array.from(netlink.waiting('read a log group'), body =>
      readText(attributesOf(body, HEADER).get(NFULA_PREFIX)),
    )
  } catch (error) {
    if (error instanceof SystemError) return 'lost'
    throw error
  }
}
