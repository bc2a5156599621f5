/** What the faults so far have done to a node. Nothing here depends on what MetalLB says about itself. */
import { type ActiveFaults, DESELECTS, ENDS_PROGRAMS, HARMLESS } from '../faults/kinds.ts'
import { boundMs } from './bounds.ts'
import type { Event, Header } from './history.ts'

/** Times are those of `Moment.clockMs`. */
export interface NodeState {
  readonly speaker: 'started' | 'replaced' | 'ended'
  /** Its predecessor was not killed: a rollout has replaced it. */
  readonly isFromRollout: boolean
  /** When the speaker has had its time to start. */
  readonly startedAt: number
  /** The configuration has been invalid since the speaker's process began. */
  readonly isUnconfigured: boolean
  /** A rollout has replaced the speaker, although another new one had no valid configuration. */
  readonly isReplacedWrongly: boolean
  readonly renumberedUntil: number
  /** Its speaker was ended by hand, and none may have become Ready since. Kubernetes replaces such a Pod at once. */
  readonly outOfTurnUntil: number
  /** Until when the speaker's watches may be dead without a sign, and the Services that have changed meanwhile. */
  readonly speakerView: View
  readonly proxyView: View
  /** Until when watches that the speaker has reopened may deliver nothing, and what has changed meanwhile. */
  readonly reopenedView: View
  /** From when kube-proxy's rules are back after a reboot. */
  readonly rulesAt: number
  /** When a restarted kube-proxy has had the time for its first sync. */
  readonly syncedAt: number
  /** Until when its rules are trusted without kube-proxy. */
  readonly trustedUntil: number
  /** When the speakers have got over the last change of nodes or network. */
  readonly calmAt: number
  /** When the speaker has served long enough in a cluster without health ports. */
  readonly noHealthPortAt: number
  /** Until when it may count that some node has opened its health port. */
  readonly portSeenUntil: number
  /** Since when it lacks the API server, counted from the first moment at which a node that it reaches had it. */
  readonly apiLostAt: number
  /** Since when its speaker runs without the API server, and hears that most others have it. */
  readonly aloneWithoutApiAt: number
  /** Until when other nodes may be preferred for that. */
  readonly givenUpUntil: number
}

interface View {
  readonly currentAt: number
  readonly missed: readonly string[]
}

interface Step {
  readonly clockMs: number
  readonly event?: Event
  readonly faults: ActiveFaults
  /** Before the event. */
  readonly nodes: Readonly<Record<string, NodeState>>
}

/** Speakers hear each other as before. */
const KEEPS_CONTACT: readonly string[] = [...HARMLESS, 'kube-proxy-stopped', 'kubelet-stopped', 'pods-move']

const CURRENT: View = { currentAt: 0, missed: [] }

export const AT_START: NodeState = {
  speaker: 'started',
  isFromRollout: false,
  startedAt: 0,
  isUnconfigured: false,
  isReplacedWrongly: false,
  renumberedUntil: 0,
  outOfTurnUntil: 0,
  speakerView: CURRENT,
  proxyView: CURRENT,
  reopenedView: CURRENT,
  rulesAt: 0,
  syncedAt: 0,
  trustedUntil: 0,
  calmAt: boundMs('served'),
  noHealthPortAt: boundMs('no-health-port'),
  portSeenUntil: 0,
  apiLostAt: Infinity,
  aloneWithoutApiAt: Infinity,
  givenUpUntil: 0,
}

export function nextNodeState(node: string, step: Step, header: Header): NodeState {
  const { clockMs, faults } = step
  const state = { ...step.nodes[node]!, ...speakerChanges(node, step) }
  const hasApi = faults.reachesApi(node, header.apiNode)
  const isInvalid = faults.has('invalid-configuration')
  const isStuck = !hasApi || faults.hit(node, 'speaker-frozen', 'node-hangs', 'watches-lag')
  const isProxyStuck = !hasApi || !faults.runsKubeProxy(node)
  const changed = changedServices(step, header)
  /** The end of a period that begins with its cause, and begins again while something hinders it. */
  const endOf = (period: string, end: number, begins: boolean, isHindered: boolean) =>
    begins || (clockMs < end && isHindered) ? clockMs + boundMs(period) : end
  // In a cluster a speaker reaches the API server through kube-proxy's rules.
  const lacksRules = header.apiNode !== undefined && clockMs < state.rulesAt
  const cannotStart = isStuck || lacksRules || (isInvalid && !state.isReplacedWrongly)
  // The real kube-proxy backs off if it starts without the API server.
  const proxyStart = header.apiNode !== undefined && !hasApi && faults.runsKubeProxy(node) ? 'outdated' : 'starting'
  const isDeleted = state.speaker === 'replaced' && faults.has('memberlist-secret-deleted')
  const isEndedByHand = isDeleted || faults.hit(node, 'speaker-killed', ...ENDS_PROGRAMS)
  const staysUnready = state.speaker !== 'started' || isStuck || isInvalid || faults.has('peer-secret-missing')
  const expectsPort = clockMs < state.startedAt || faults.hit(node, 'health-port-opens')
  const isLate = faults.hit(node, 'watches-lag')
  // A speaker that has lost all others cannot know whether they have the health port.
  const others = header.options.nodes.filter(other => other !== node)
  const hasPeer = others.some(other => step.nodes[other]!.speaker !== 'ended' && faults.reach(node, other))
  return {
    ...state,
    ...trustInRules(node, step),
    ...apiLoss(node, step, header),
    isUnconfigured: state.isUnconfigured && isInvalid,
    startedAt: endOf('starting', state.startedAt, state.speaker !== 'started', cannotStart),
    renumberedUntil: endOf(
      'renumbered',
      state.renumberedUntil,
      faults.hit(node, 'node-renumbered', 'address-lost'),
      isStuck,
    ),
    outOfTurnUntil: endOf('unready', state.outOfTurnUntil, isEndedByHand, staysUnready),
    rulesAt: endOf('starting', state.rulesAt, faults.hit(node, ...ENDS_PROGRAMS), isProxyStuck),
    syncedAt: Math.max(state.syncedAt, endOf(proxyStart, state.syncedAt, !faults.runsKubeProxy(node), !hasApi)),
    noHealthPortAt: endOf(
      'no-health-port',
      state.noHealthPortAt,
      expectsPort,
      clockMs < state.portSeenUntil || !hasPeer,
    ),
    portSeenUntil: endOf('no-health-port', state.portSeenUntil, faults.has('health-port-opens'), false),
    // A speaker sees its link return, and must catch up before it announces.
    speakerView: nextView(state.speakerView, clockMs, {
      isCutOff: !hasApi || isLate,
      isSilent: faults.hasLink(node),
      changed,
    }),
    proxyView: nextView(state.proxyView, clockMs, { isCutOff: isProxyStuck, isSilent: true, changed }),
    reopenedView: nextView(state.reopenedView, clockMs, { isCutOff: false, isSilent: false, changed }),
  }
}

function apiLoss(node: string, { faults, nodes, clockMs }: Step, { options, apiNode }: Header): Partial<NodeState> {
  const hasApi = (one: string) => faults.reachesApi(one, apiNode)
  if (hasApi(node)) return { apiLostAt: Infinity, aloneWithoutApiAt: Infinity }
  const { apiLostAt, aloneWithoutApiAt, givenUpUntil } = nodes[node]!
  const runs = (one: string) =>
    clockMs >= nodes[one]!.startedAt && !faults.hit(one, 'speaker-frozen', 'node-hangs', 'address-lost')
  const withApi = options.nodes.filter(other => hasApi(other) && faults.reach(node, other))
  const current = withApi.filter(other => runs(other) && clockMs >= nodes[other]!.speakerView.currentAt)
  const isAlone = runs(node) && 2 * current.length >= options.nodes.length
  const mayBeGivenUp = clockMs - apiLostAt >= boundMs('short-loss') || clockMs < givenUpUntil
  return {
    apiLostAt: withApi.length > 0 ? Math.min(apiLostAt, clockMs) : apiLostAt,
    aloneWithoutApiAt: isAlone ? Math.min(aloneWithoutApiAt, clockMs) : Infinity,
    givenUpUntil: mayBeGivenUp ? clockMs + boundMs('recovered') : givenUpUntil,
  }
}

/** A restart of kube-proxy changes nothing, unless its speaker starts or may take itself for cut off meanwhile. */
function trustInRules(node: string, { event, faults, nodes, clockMs }: Step): Partial<NodeState> {
  const { calmAt, syncedAt } = nodes[node]!
  const kind = event !== undefined && 'fault' in event ? event.fault.kind : undefined
  const disturbs = kind !== undefined && !KEEPS_CONTACT.includes(kind)
  if (disturbs || event?.kind === 'speaker' || faults.has('partition', 'one-way-loss') || !faults.hasLink(node))
    return { trustedUntil: 0, calmAt: clockMs + boundMs('trusted') }
  const stops = kind === 'kube-proxy-stopped' && !faults.runsKubeProxy(node) && clockMs >= syncedAt
  return stops && clockMs >= calmAt ? { trustedUntil: clockMs + boundMs('trusted') } : {}
}

function speakerChanges(node: string, { event, faults, nodes, clockMs }: Step): Partial<NodeState> {
  if (faults.hit(node, 'speaker-pending')) return { speaker: 'ended' }
  if (event?.kind === 'watches-reopened' && event.node === node)
    return { reopenedView: { ...nodes[node]!.reopenedView, currentAt: clockMs + boundMs('reopening') } }
  if (event?.kind !== 'speaker' || event.node !== node) return {}
  const { speaker, isReplacedWrongly, isUnconfigured, outOfTurnUntil } = nodes[node]!
  if (event.state === 'started')
    return { speaker: 'started', isUnconfigured: faults.has('invalid-configuration'), speakerView: CURRENT }
  if (event.state === 'ended') {
    const isFromRollout = speaker === 'replaced' && !faults.hit(node, 'speaker-killed', ...ENDS_PROGRAMS)
    return { speaker: 'ended', isFromRollout, isReplacedWrongly: isReplacedWrongly && isFromRollout }
  }
  const mustWait = Object.values(nodes).some(other => other.isFromRollout && other.isUnconfigured)
  const isByRollout = !faults.has('memberlist-secret-deleted') && clockMs >= outOfTurnUntil
  return { speaker: 'replaced', isReplacedWrongly: mustWait && isByRollout && speaker === 'started' && !isUnconfigured }
}

export function isRelabelling(event: Event | undefined): boolean {
  return event !== undefined && 'fault' in event && ['node-drained', ...DESELECTS].includes(event.fault.kind)
}

function changedServices({ event, faults }: Step, { services, options }: Header): string[] {
  const changesPlacement = event?.kind === 'endpoints' || event?.kind === 'assigned' || event?.kind === 'deleted'
  if (isRelabelling(event) || faults.has('node-removed') || (options.balancedPlacement && changesPlacement))
    return services.map(({ name }) => name)
  if (event?.kind !== 'endpoints') return []
  return [services.find(({ sharer }) => sharer?.name === event.service)?.name ?? event.service]
}

function nextView(
  view: View,
  clockMs: number,
  { isCutOff, isSilent, changed }: { isCutOff: boolean; isSilent: boolean; changed: readonly string[] },
): View {
  if (!isCutOff && clockMs >= view.currentAt) return CURRENT
  return {
    currentAt: isCutOff && isSilent ? clockMs + boundMs('outdated') : view.currentAt,
    missed: changed.length === 0 ? view.missed : [...new Set([...view.missed, ...changed])],
  }
}
