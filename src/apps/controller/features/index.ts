import { deadNodes } from './dead-nodes.ts'
import { dhcp } from './dhcp.ts'
import type { ControllerContext, ControllerFeature } from './feature.ts'
import { linkPrefixes } from './link-prefix.ts'
import { noFailBack } from './no-fail-back.ts'
import { notices } from './notices.ts'
import { otherHosts } from './other-hosts.ts'
import { poolStatus } from './pool-status.ts'

export type { ControllerFeature } from './feature.ts'

/** Tasks of the same stage start in this order. A controller that only serves webhooks has no features. */
export const FEATURES: readonly ((context: ControllerContext) => ControllerFeature)[] = [
  deadNodes,
  linkPrefixes,
  dhcp,
  otherHosts,
  poolStatus,
  notices,
  noFailBack,
]
