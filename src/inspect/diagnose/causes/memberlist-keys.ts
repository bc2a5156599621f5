/** Finds speakers that cannot decrypt each other's packets. */
import { shortList } from '../../../core/text/words.ts'
import type { RefusedPacket, SpeakerState } from '../../../speaker-api/index.ts'
import { type Cluster, podsOf } from '../../source/index.ts'
import { type Finding, warn } from '../finding.ts'

type Answer = Pick<SpeakerState, 'node' | 'speaker' | 'refusedPackets'>

/** Codes of refused packets that were encrypted or signed with another key, or with none. */
const OTHER_KEY = [
  'BAD_KEY',
  'NOT_ENCRYPTED',
  'UNEXPECTED_ENCRYPTION',
  'BAD_HMAC',
  'NOT_AUTHENTICATED',
  'UNEXPECTED_HMAC',
]
export const SAME_KEY =
  'if the Secret of memberlist has just changed, wait two minutes until kubelet has updated it in all Pods; ' +
  'else see that each Pod mounts it, and restart those with another key'

interface KeyRefusal {
  /** The node of the speaker that sent the packets. */
  readonly sender: string
  readonly evidence: string
}

/** Leaves out the packets of strangers, and of speakers that are members by now. */
export function keyRefusals({ speaker, refusedPackets = [] }: Answer, cluster: Cluster): KeyRefusal[] {
  return refusedPackets.flatMap(packet => {
    const { protocol, code, from } = packet
    const sender = OTHER_KEY.includes(code) ? senderOf(packet, cluster) : undefined
    if (sender === undefined || speaker.members?.includes(sender)) return []
    return { sender, evidence: `refuses ${protocol} packets from ${from}: ${code}` }
  })
}

/** The sender need not be among the answers: upstream's speakers give none. */
export function differingKeys(answers: readonly Answer[], cluster: Cluster): Finding | undefined {
  const refusing = answers
    .map(answer => ({
      node: answer.node,
      members: answer.speaker.members ?? [],
      refusals: keyRefusals(answer, cluster),
    }))
    .filter(({ refusals }) => refusals.length > 0)
  // The speaker that sees the fewest others is the one whose key differs.
  const [odd] = refusing.toSorted((a, b) => a.members.length - b.members.length)
  if (odd === undefined) return undefined
  const known = new Set([...answers.map(({ node }) => node), ...odd.refusals.map(({ sender }) => sender)])
  const others = [...known].filter(node => node !== odd.node && !odd.members.includes(node)).sort()
  const evidence = refusing.flatMap(({ node, refusals }) => refusals.map(one => `${node} ${one.evidence}`))
  return warn(`the speaker on ${odd.node} has another memberlist key than those on ${shortList(others)}`, {
    impact: "they cannot read each other's packets",
    evidence,
    fix: SAME_KEY,
  })
}

function senderOf({ from }: RefusedPacket, { pods }: Cluster): string | undefined {
  const withoutPort = from.replace(/:\d+$/, '')
  const isSource = ({ ip }: { readonly ip?: string }) => ip === from || ip === withoutPort
  return podsOf('speaker', pods).find(({ status }) => status?.podIPs?.some(isSource))?.spec?.nodeName
}
