import type { KubeClient } from '../../../adapters/kube/index.ts'
import { deadNodes } from './dead-nodes.ts'
import { dhcp } from './dhcp.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'
import { forwardingCheck } from './forwarding.ts'
import { linkPrefixes } from './link-prefix.ts'
import { agentKeeping, agentNotices, agentProblems } from './node-agent.ts'
import { otherHosts } from './other-hosts.ts'
import { peerCount } from './peer-count.ts'
import { probe } from './probe.ts'
import { stateReport } from './state-report.ts'
import { statuses } from './statuses.ts'

export type { SpeakerContext, SpeakerFeature } from './feature.ts'

/** Tasks of the same stage start in this order. */
export const FEATURES: readonly ((context: SpeakerContext & { readonly kube: KubeClient }) => SpeakerFeature)[] = [
  deadNodes,
  agentNotices,
  agentProblems,
  agentKeeping,
  forwardingCheck,
  dhcp,
  linkPrefixes,
  otherHosts,
  statuses,
  stateReport,
  peerCount,
  probe,
]
