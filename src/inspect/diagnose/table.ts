/** Every problem that a diagnosis can name, by phase. */
import { AGGREGATES } from './aggregates.ts'
import { ALLOCATION } from './allocation.ts'
import { ANNOUNCEMENT } from './announcement.ts'
import { API_SERVER_CONTACT } from './api-server-contact.ts'
import { BFD } from './bfd.ts'
import { BGP } from './bgp.ts'
import { CAPTURED_CONNECTIONS, CAPTURED_REQUESTS } from './captured.ts'
import { PHASES, type Phase } from './check.ts'
import { CLIENT_CONNECTIONS } from './client-connections.ts'
import { CLIENTS } from './clients.ts'
import { CONFIGURATION } from './configuration.ts'
import { DHCP } from './dhcp.ts'
import { ELIGIBILITY } from './eligibility.ts'
import { ENDPOINTS } from './endpoints.ts'
import { FRR } from './frr.ts'
import { INSTALLATION } from './installation.ts'
import { INTERFACES } from './interfaces.ts'
import { LAYER2 } from './layer2.ts'
import { LINK_PREFIX } from './link-prefix.ts'
import { LOST_IN_NETWORK, LOST_IN_POD } from './lost-in-network.ts'
import { LOST_IN_NODE } from './lost-in-node.ts'
import { MEMBERSHIP } from './membership.ts'
import { NODE } from './node.ts'
import { OUTSIDE_PINGS } from './outside-pings.ts'
import { PORTS } from './ports.ts'
import { ROUTER_FORWARDING } from './router-forwarding.ts'
import { ROUTERS } from './routers.ts'
import { ROUTING } from './routing.ts'
import type { Problem, Rows } from './row.ts'
import { SETUP } from './setup.ts'
import { SILENT_NODE } from './silent-node.ts'
import { SPEAKERS } from './speakers.ts'
import { TRANSLATION } from './translation.ts'
import { WAY_BACK } from './way-back.ts'

export const TABLE: Readonly<Record<Phase, Rows>> = {
  installation: [...INSTALLATION, ...SETUP, ...API_SERVER_CONTACT, ...SPEAKERS],
  configuration: CONFIGURATION,
  allocation: [...LINK_PREFIX, ...ALLOCATION, ...DHCP],
  announcement: [...ANNOUNCEMENT, ...ELIGIBILITY, ...MEMBERSHIP],
  'l2-answer': [...INTERFACES, ...LAYER2, ...CAPTURED_REQUESTS],
  'bgp-advertise': [...FRR, ...BGP, ...ROUTERS, ...ROUTER_FORWARDING, ...AGGREGATES, ...BFD],
  node: [
    ...CLIENTS,
    ...WAY_BACK,
    ...TRANSLATION,
    ...ROUTING,
    ...LOST_IN_NODE,
    ...LOST_IN_NETWORK,
    ...SILENT_NODE,
    ...NODE,
    ...OUTSIDE_PINGS,
    ...CAPTURED_CONNECTIONS,
    ...CLIENT_CONNECTIONS,
  ],
  endpoints: [...PORTS, ...LOST_IN_POD, ...ENDPOINTS],
}

/** By code. */
export const PROBLEMS: ReadonlyMap<string, Problem & { readonly phase: Phase }> = new Map(
  PHASES.flatMap(phase =>
    TABLE[phase].flatMap(row => (row.code === undefined ? [] : [[row.code, { ...row, phase }] as const])),
  ),
)
