/** What is worth knowing and is no problem. Notes do not change the exit code. */

import { groupBy } from '../../core/collections/group-by.ts'
import { mayBeReplaced } from '../../core/kubernetes/data-plane.ts'
import { shortList } from '../../core/text/words.ts'
import { nodeAgentsOf } from '../explain/index.ts'
import { NOT_QUERIED } from '../source/index.ts'
import { isControllerOnly } from './controller-only.ts'
import { commonNodeOfControllers, readyControllers } from './controllers.ts'
import { blockedChecks } from './firewall.ts'
import { uncheckedParts } from './missing-parts.ts'
import type { Observed } from './observed.ts'
import { NOT_ANNOUNCED, type ServiceRow } from './services.ts'
import { PERMISSIONS_HINT } from './unread.ts'
import { adviceOnUnusedFrr } from './unused-frr.ts'

export interface Note {
  readonly code: string
  readonly summary: string
  readonly fix?: string
  readonly services: readonly string[]
}

const WITHOUT_FILES = 'run it without -f'

export function notesOf(observed: Observed, services: readonly ServiceRow[]): Note[] {
  return [
    ...aboutLease(observed),
    ...aboutControllerNode(observed),
    ...aboutUncheckedParts(observed),
    ...aboutOtherAnnouncer(observed),
    ...aboutSpeakers(observed),
    ...aboutFirewall(observed),
    ...aboutNodeAgents(observed),
    ...aboutDataPlanes(observed),
    ...aboutScaling(observed, services),
    ...aboutUnusedFrr(observed),
  ]
}

function aboutLease({ cluster: { leftoverLease } }: Observed): Note[] {
  if (leftoverLease === undefined) return []
  const { namespace, name } = leftoverLease.metadata
  const summary = `Lease ${name} is left over: the controller works without leader election, so run only one replica`
  return [{ code: 'leftoverLease', summary, fix: `kubectl -n ${namespace} delete lease ${name}`, services: [] }]
}

/** In a cluster of one node there is no other place, and the controllers' line says enough. */
function aboutControllerNode({ cluster }: Observed): Note[] {
  const node = commonNodeOfControllers(cluster)
  if (node === undefined || cluster.snapshot.nodes?.length === 1) return []
  const { metadata } = readyControllers(cluster)[0]!
  return [
    {
      code: 'controllersOnOneNode',
      summary: `all ready controllers run on ${node}: if it dies, none works until Kubernetes has replaced them`,
      fix: `if another node can run one, move it there: kubectl -n ${metadata.namespace} delete pod ${metadata.name}`,
      services: [],
    },
  ]
}

function aboutUncheckedParts({ cluster, isFromFiles }: Observed): Note[] {
  const unchecked = uncheckedParts(cluster)
  if (unchecked.length === 0) return []
  const summary = `not known: whether the installation is complete, as ${unchecked.join(', ')} could not be checked`
  return [{ code: 'partsUnknown', summary, fix: isFromFiles ? WITHOUT_FILES : PERMISSIONS_HINT, services: [] }]
}

function aboutOtherAnnouncer(observed: Observed): Note[] {
  if (!isControllerOnly(observed)) return []
  const summary =
    'not known: whether another program announces the addresses. Without speakers, MetalLB only assigns them'
  return [{ code: 'controllerOnly', summary, services: [] }]
}

/** Only a note, because the permission to query speakers is optional, and upstream's speakers never answer. */
function aboutSpeakers({ answers: { views, silent } = NOT_QUERIED, isFromFiles }: Observed): Note[] {
  const cause = isFromFiles ? 'the objects come from files' : silent[0]?.error
  if (views.length > 0 || cause === undefined) return []
  const unknown = 'whether the memberlist keys agree, kube-proxy is healthy, and layer 2 owners are in the subnet'
  const summary = `not known: ${unknown}. No speaker could be queried: ${cause}`
  return [
    {
      code: 'speakersNotQueried',
      summary,
      fix: isFromFiles ? WITHOUT_FILES : (silent[0]?.fix ?? PERMISSIONS_HINT),
      services: [],
    },
  ]
}

function aboutFirewall(observed: Observed): Note[] {
  return blockedChecks(observed)
    .filter(({ disables }) => disables.length === 0)
    .map(({ message, fix, nodes }) => ({
      code: 'nodeCheckBlocked',
      summary: `${message} (${shortList(nodes)})`,
      fix,
      services: [],
    }))
}

function aboutNodeAgents({ cluster }: Observed): Note[] {
  const { unknown } = nodeAgentsOf(cluster)
  if (unknown.length === 0) return []
  const summary = `not known: whether the node agent works on ${shortList(unknown)}, as no speaker has reported on it`
  const fix = "wait a minute; if this stays, set the speaker's --node-agent-port to the agent's --health-probe-port"
  return [{ code: 'nodeAgentUnknown', summary, fix, services: [] }]
}

/** Only a few speakers are queried, so the nodes cannot be listed. */
function aboutDataPlanes({ answers: { views } = NOT_QUERIED }: Observed): Note[] {
  const replaced = views.filter(({ learned }) => learned && mayBeReplaced(learned.dataPlane))
  return [...groupBy(replaced, ({ learned }) => learned!.dataPlane.message)].map(([message, [{ node }]]) => ({
    code: 'forwardingNotChecked',
    summary: `forwarding is not checked on nodes like ${node}: ${message}`,
    services: [],
  }))
}

function aboutScaling({ scaling }: Observed, services: readonly ServiceRow[]): Note[] {
  const unknown = new Set(scaling?.unknown)
  return [
    {
      code: 'scaledToZero',
      summary: 'the workload is scaled to zero, so no node announces the Service',
      services: services.filter(({ isScaledToZero }) => isScaledToZero).map(({ id }) => id),
    },
    {
      code: 'workloadsUnknown',
      summary: 'not known: whether the workload is scaled to zero on purpose, as workloads could not be listed',
      fix: PERMISSIONS_HINT,
      services: services.filter(({ id, problem }) => problem === NOT_ANNOUNCED && unknown.has(id)).map(({ id }) => id),
    },
  ].filter(note => note.services.length > 0)
}

function aboutUnusedFrr({ cluster: { pods, snapshot }, frrConfigurations }: Observed): Note[] {
  const summary = adviceOnUnusedFrr({ pods, nodes: snapshot.nodes, peers: snapshot.peers, frrConfigurations })
  return summary ? [{ code: 'frrUnused', summary, services: [] }] : []
}
