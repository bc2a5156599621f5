/** The state and the decisions of a speaker as JSON values, for `metallbctl explain`. */

import {
  type AnnouncementOptions,
  type BgpNodeExplanation,
  type ClusterState,
  explainBgp,
  explainLayer2,
  type NodeExplanation,
} from '../../../core/announcement/index.ts'
import type { Service } from '../../../core/kubernetes/service.ts'
import type { Reason } from '../../../core/reasons/reason.ts'
import type { ElectionInputs } from '../../../ports/index.ts'
import type { SpeakerVerdict, SpeakerView } from '../../../speaker-api/index.ts'
import type { Announcements } from './announcements.ts'
import type { Role } from './protocol.ts'

export function speakerView(
  membership: ElectionInputs,
  options: AnnouncementOptions,
  waiting: string | undefined,
  notForwarding?: Reason,
): SpeakerView {
  const members = membership.members()
  const minority = membership.minority?.()
  const interfaces = [...membership.interfaces()].map(([node, names]) => [node, [...names].sort()])
  return {
    options,
    ...(waiting !== undefined && { waiting }),
    ...(members && { members: [...members].sort() }),
    held: [...(membership.held?.() ?? [])].sort(),
    ...(minority && { minority }),
    interfaces: Object.fromEntries(interfaces),
    reports: Object.fromEntries(membership.reports()),
    ...(notForwarding && { notForwarding }),
  }
}

/** `state` is a string while the speaker cannot decide yet; it says what the speaker waits for. */
export function verdictOf(
  service: Service,
  node: string,
  state: ClusterState | string,
  announcements: Announcements,
): SpeakerVerdict {
  const announced = {
    bgp: announcements.liveBy('bgp', service.key),
    layer2: announcements.liveBy('layer2', service.key),
  }
  const failures = announcements.failuresBy('layer2', service.key)
  if (typeof state === 'string') {
    const no = { node, announces: false, reasons: [{ code: 'speakerWaits' as const, message: state }] }
    return {
      layer2: { ...no, interfaces: [], score: 0 },
      bgp: { ...no, warnings: [], prefixes: [], peers: [] },
      announced,
    }
  }
  const layer2 = explainLayer2(service, state, [node]).nodes[0]!
  const [bgp = noBgp(node)] = explainBgp(service, state, [node]).nodes
  const role = announcements.roleOf(service.key)
  const clients = announcements.clientsOf(service.key)
  return {
    layer2: withFailures(withRole(layer2, role, announcements.interfacesOf(service.key)), failures),
    bgp,
    role: role?.name,
    whyRole: role?.reason,
    clients,
    announced,
  }
}

/** A node can answer although it has lost the election. */
function withRole(
  elected: NodeExplanation,
  role: Role | undefined,
  interfaces: NodeExplanation['interfaces'],
): NodeExplanation {
  if (elected.announces || role?.reason === undefined || !['Owner', 'Retaining'].includes(role.name)) return elected
  return { ...elected, announces: true, interfaces, reasons: [role.reason] }
}

/** An elected node without a usable interface does not announce. */
function withFailures(elected: NodeExplanation, all: readonly Reason[]): NodeExplanation {
  // The decision already explains an address that is another node's, and the node announces the rest.
  const failures = all.filter(({ code }) => !elected.reasons.some(reason => reason.code === code))
  if (!elected.announces || failures.length === 0) return elected
  return { ...elected, announces: false, interfaces: [], reasons: [...failures, ...elected.reasons] }
}

function noBgp(node: string): BgpNodeExplanation {
  const reasons: Reason[] = [{ code: 'notOwner', message: 'neither peers nor advertisements of BGP are configured' }]
  return { node, announces: false, reasons, warnings: [], prefixes: [], peers: [] }
}
