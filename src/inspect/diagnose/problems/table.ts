/** Every problem that a diagnosis can name, by phase. */
import { PHASES, type Phase } from '../finding.ts'
import { type CodeOf, GUIDE, type Problem, type Rows } from '../problem.ts'
import { ALLOCATION } from './allocation/allocation.ts'
import { DHCP } from './allocation/dhcp.ts'
import { LINK_PREFIX } from './allocation/link-prefix.ts'
import { ANNOUNCEMENT } from './announcement/announcement.ts'
import { ELIGIBILITY } from './announcement/eligibility.ts'
import { MEMBERLIST_ADDRESS } from './announcement/memberlist-address.ts'
import { MEMBERSHIP } from './announcement/membership.ts'
import { AGGREGATES } from './bgp-advertise/aggregates.ts'
import { BFD } from './bgp-advertise/bfd.ts'
import { FRR } from './bgp-advertise/frr.ts'
import { PEERS } from './bgp-advertise/peers.ts'
import { ROUTER_FORWARDING } from './bgp-advertise/router-forwarding.ts'
import { ROUTERS } from './bgp-advertise/routers.ts'
import { SESSION_STATES } from './bgp-advertise/session-states.ts'
import { SESSIONS_DOWN } from './bgp-advertise/sessions-down.ts'
import { UNSENT_ROUTES } from './bgp-advertise/unsent-routes.ts'
import { CONFIGURATION } from './configuration/configuration.ts'
import { ENDPOINTS } from './endpoints/endpoints.ts'
import { PORTS } from './endpoints/ports.ts'
import { UNREACHABLE } from './endpoints/unreachable.ts'
import { API_SERVER_CONTACT } from './installation/api-server-contact.ts'
import { INSTALLATION } from './installation/installation.ts'
import { SETUP } from './installation/setup.ts'
import { SILENT_SPEAKERS } from './installation/silent-speakers.ts'
import { SPEAKERS } from './installation/speakers.ts'
import { INTERFACES } from './l2-answer/interfaces.ts'
import { LAYER2 } from './l2-answer/layer2.ts'
import { UNANSWERED } from './l2-answer/unanswered.ts'
import { CAPTURED_CONNECTIONS } from './node/captured.ts'
import { CLIENT_CONNECTIONS } from './node/client-connections.ts'
import { CLIENTS } from './node/clients.ts'
import { LOST_IN_NETWORK } from './node/lost-in-network.ts'
import { LOST_IN_NODE } from './node/lost-in-node.ts'
import { NO_REPLY } from './node/no-reply.ts'
import { NODE } from './node/node.ts'
import { OUTSIDE_PINGS } from './node/outside-pings.ts'
import { RETURN_ROUTES } from './node/return-routes.ts'
import { ROUTING } from './node/routing.ts'
import { SILENT_NODE } from './node/silent-node.ts'
import { TRANSLATION } from './node/translation.ts'
import { OF_STATUS } from './of-status.ts'

const ROWS = {
  installation: [
    ...INSTALLATION,
    ...SETUP,
    ...API_SERVER_CONTACT,
    ...SPEAKERS,
    ...SILENT_SPEAKERS,
    ...OF_STATUS.installation,
  ],
  configuration: CONFIGURATION,
  allocation: [...LINK_PREFIX, ...ALLOCATION, ...DHCP, ...OF_STATUS.allocation],
  announcement: [...ANNOUNCEMENT, ...ELIGIBILITY, ...MEMBERLIST_ADDRESS, ...MEMBERSHIP, ...OF_STATUS.announcement],
  'l2-answer': [...INTERFACES, ...LAYER2, ...UNANSWERED],
  'bgp-advertise': [
    ...FRR,
    ...PEERS,
    ...SESSIONS_DOWN,
    ...UNSENT_ROUTES,
    ...SESSION_STATES,
    ...ROUTERS,
    ...ROUTER_FORWARDING,
    ...AGGREGATES,
    ...BFD,
    ...OF_STATUS.bgp,
  ],
  node: [
    ...CLIENTS,
    ...RETURN_ROUTES,
    ...TRANSLATION,
    ...ROUTING,
    ...LOST_IN_NODE,
    ...LOST_IN_NETWORK,
    ...SILENT_NODE,
    ...NO_REPLY,
    ...NODE,
    ...OUTSIDE_PINGS,
    ...CAPTURED_CONNECTIONS,
    ...CLIENT_CONNECTIONS,
  ],
  endpoints: [...PORTS, ...UNREACHABLE, ...ENDPOINTS],
}

export type ProblemCode = CodeOf<(typeof ROWS)[Phase][number]>

export const TABLE: Readonly<Record<Phase, Rows<ProblemCode>>> = ROWS

const ANCHORS = {
  installation: GUIDE.running,
  configuration: GUIDE.configuration,
  allocation: GUIDE.address,
  announcement: GUIDE.announcing,
  'l2-answer': GUIDE.layer2,
  'bgp-advertise': GUIDE.bgp,
  node: GUIDE.traffic,
  endpoints: GUIDE.traffic,
}

type Listed = Problem & Required<Pick<Problem, 'anchor'>> & { readonly phase: Phase; readonly position: number }

/** By code. */
export const PROBLEMS: ReadonlyMap<string, Listed> = new Map(
  PHASES.flatMap(phase => TABLE[phase].flatMap(row => (row.code === undefined ? [] : { ...row, phase }))).map(
    (row, position) => [row.code, { anchor: ANCHORS[row.phase], ...row, position }],
  ),
)
