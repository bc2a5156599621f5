/** What is measured, and when ours counts as worse than upstream. */
import { CONNECT_INTERVAL_MS } from '../framework/traffic/new-connections.ts'

/** `default` is ours as shipped, and `ha` is ours with deploy/high-availability. */
export const INSTALLATIONS = ['upstream', 'default', 'ha'] as const
const PROTOCOLS = ['layer2', 'bgp'] as const
export const POLICIES = ['Local', 'Cluster'] as const
export type Installation = (typeof INSTALLATIONS)[number]
export type Protocol = (typeof PROTOCOLS)[number]

export interface Service {
  readonly installation: Installation
  readonly protocol: Protocol
  readonly policy: (typeof POLICIES)[number]
  /** The Service leads to Traefik, which connects to the application's Pods. */
  readonly isIngress?: boolean
  /** Another node announces it than the one that the event hits. */
  readonly isOnOtherNode?: boolean
  /** It also has UDP flows. With policy Cluster, a second Service on the same node has `ClientIP` affinity. */
  readonly hasFlows?: boolean
}

export const SERVICES: readonly Service[] = PROTOCOLS.flatMap(protocol =>
  POLICIES.flatMap(policy => INSTALLATIONS.map(installation => ({ installation, protocol, policy }))),
)

/** An ingress controller uses the Pods of all nodes, as kube-proxy does with policy Cluster. */
export const backendPolicyOf = ({ policy, isIngress }: Service) => (isIngress ? 'Cluster' : policy)

export const INGRESS_SERVICES: readonly Service[] = INSTALLATIONS.map(installation => ({
  installation,
  protocol: 'layer2',
  policy: 'Local',
  isIngress: true,
}))

/** BGP is left out, because chance decides whether a hold timer expires during a pause. */
export const FLOW_SERVICES: readonly Service[] = [false, true].flatMap(isOnOtherNode =>
  SERVICES.filter(({ protocol }) => protocol === 'layer2').map(one => ({ ...one, isOnOtherNode, hasFlows: true })),
)

/** For each Service. With so many, it is all but certain that each of three nodes has one. */
export const OPEN_CONNECTIONS = 16
export const HOLD_TIME_SECONDS = 9
/** Failures that are closer belong to one outage: with one dead Pod of three, two connections in three succeed. */
const MAX_GAP_MS = 2000
/** A hold timer runs from the last keepalive, so chance adds up to a third of the hold time. */
const MARGIN_SECONDS: Record<Protocol, number> = { layer2: 2, bgp: 2 + HOLD_TIME_SECONDS / 3 }
/** Speakers repeat their attempts to connect about once a second, each at its own moments. */
const MARGIN_SESSIONS_SECONDS = 1
/** With one dead Pod of three, all connections of 2 s succeed by chance in about 3 % of the outages of 30 s. */
const LEAST_MARGIN_SECONDS = { Local: 0, Cluster: 4 }
/** In outages of equal length, chance decides how many connections meet the dead Pod or next hop. */
const MARGIN_FACTOR = 1.5
/** With policy Cluster, any node sends a random share of the connections to a dead Pod, where they hang. */
const MARGIN_HUNG = { Local: 0, Cluster: OPEN_CONNECTIONS / 2 }

/** A time in which new connections failed, counted from the start of the phase. */
export interface Outage {
  fromMs: number
  toMs: number
  failed: number
  /** The longest time within it in which no connection succeeded. */
  blackoutMs: number
}

export interface Measurement extends Service {
  /** By address, IPv4 first. */
  readonly outages: Readonly<Record<string, readonly Outage[]>>
  /** Of the connections that were open before the phase. */
  readonly open?: { readonly reset: number; readonly hung: number }
  /** Of the installation's speakers, if the event counts them. */
  readonly restarts?: number
  readonly lost?: Losses
  /** From the end of the fault until the router has the sessions of all nodes again, if the event times that. */
  readonly sessionsBackSeconds?: number
}

/** Healthy Pods that Kubernetes deleted, and sticky sessions, flows and affinities that went to another Pod. */
export const LOSSES = ['sessions', 'Pods', 'UDP flows', 'affinities'] as const
type Loss = (typeof LOSSES)[number]
export type Losses = Readonly<Partial<Record<Loss, number>>>
/** Chance decides how many of these a Pod has, so only "some" and "none" are compared. */
const RANDOM_LOSSES: readonly Loss[] = ['UDP flows', 'affinities']

/** An event itself, or the return to normal after it. */
export interface Phase {
  readonly name: 'event' | 'return'
  readonly startedAt: string
  readonly seconds: number
  readonly measurements: readonly Measurement[]
}

export interface EventResult {
  readonly cluster: string
  readonly event: string
  readonly phases: readonly Phase[]
  /** Why the event could not be measured. */
  readonly error?: string
}

export function outagesOf(failuresMs: readonly number[]): Outage[] {
  const outages: Outage[] = []
  let blackoutFromMs = 0
  for (const ms of failuresMs.toSorted((a, b) => a - b)) {
    const gapMs = ms - (outages.at(-1)?.toMs ?? -Infinity)
    if (gapMs >= MAX_GAP_MS) outages.push({ fromMs: ms, toMs: ms, failed: 0, blackoutMs: 0 })
    if (gapMs > CONNECT_INTERVAL_MS / 2) blackoutFromMs = ms // the connection before this one has succeeded
    const outage = outages.at(-1)!
    outage.toMs = ms + CONNECT_INTERVAL_MS
    outage.failed++
    outage.blackoutMs = Math.max(outage.blackoutMs, outage.toMs - blackoutFromMs)
  }
  return outages
}

const secondsOf = (outages: readonly Outage[]) => outages.reduce((sum, one) => sum + one.toMs - one.fromMs, 0) / 1000
const failedIn = (outages: readonly Outage[]) => outages.reduce((sum, { failed }) => sum + failed, 0)

/** For how long new connections failed, in the worse of the address families. */
export function failingSeconds({ outages }: Measurement): number {
  return Math.max(...Object.values(outages).map(secondsOf))
}

/** A way in which ours is worse than upstream, or than it promises. */
export interface Difference {
  readonly figure: 'outage' | 'failures' | 'hung' | 'reset' | 'BGP' | 'restarts' | Loss | 'guarantee'
  readonly text: string
  /** By how much the outage is longer. */
  readonly extraSeconds?: number
}

/** Empty if ours is not worse than upstream. With `stallsByChance`, a hang is no worse than a reset. */
export function whyWorse(ours: Measurement, upstream: Measurement, stallsByChance: boolean): Difference[] {
  const reasons = [...whyNewConnectionsAreWorse(ours, upstream), ...whySessionsAreLater(ours, upstream)]
  if (ours.open !== undefined && upstream.open !== undefined) {
    // Chance decides how many connections pass through a node, so only "some" and "none" are compared.
    const { reset, hung } = ours.open
    const upstreamLost = upstream.open.reset + upstream.open.hung
    const upstreamHung = stallsByChance ? upstreamLost : upstream.open.hung
    if (hung > MARGIN_HUNG[ours.policy] && upstreamHung === 0)
      reasons.push({ figure: 'hung', text: `${hung} open connections hang, and none of upstream's` })
    // While the sessions return one after another, a segment can reach another node, which resets the connection unless
    // nodes keep connections. That hits upstream as well, so the time until the last session is compared instead.
    const comparesSessions = ours.sessionsBackSeconds !== undefined && ours.installation === 'default'
    if (reset > 0 && upstreamLost === 0 && !comparesSessions)
      reasons.push({ figure: 'reset', text: `${reset} open connections were reset, and none of upstream's` })
  }
  if ((ours.restarts ?? 0) > (upstream.restarts ?? 0))
    reasons.push({
      figure: 'restarts',
      text: `speakers restarted ${ours.restarts} times, upstream's ${upstream.restarts} times`,
    })
  for (const what of LOSSES) {
    const [own = 0, theirs = 0] = [ours.lost?.[what], upstream.lost?.[what]]
    if (theirs > 0 && RANDOM_LOSSES.includes(what)) continue
    if (own > theirs) reasons.push({ figure: what, text: `${own} ${what} were lost, and ${theirs} of upstream's` })
  }
  return reasons
}

function whySessionsAreLater(ours: Measurement, upstream: Measurement): Difference[] {
  const [own = 0, theirs = 0] = [ours.sessionsBackSeconds, upstream.sessionsBackSeconds]
  if (own <= theirs + MARGIN_SESSIONS_SECONDS) return []
  const text = `the last BGP session was back after ${own.toFixed(1)} s, and upstream's after ${theirs.toFixed(1)} s`
  return [{ figure: 'BGP', text }]
}

/** Where upstream has no IPv6, its IPv4 is the measure for both families. */
function whyNewConnectionsAreWorse(ours: Measurement, upstream: Measurement): Difference[] {
  const margin = MARGIN_SECONDS[ours.protocol]
  const families = Object.values(upstream.outages)
  return Object.entries(ours.outages).flatMap(([address, own], family): Difference | [] => {
    const theirs = families[family] ?? families[0]!
    const extraSeconds = secondsOf(own) - secondsOf(theirs)
    if (extraSeconds > Math.max(margin, LEAST_MARGIN_SECONDS[backendPolicyOf(ours)]))
      return {
        figure: 'outage',
        extraSeconds,
        text:
          `new connections to ${address} failed for ${secondsOf(own).toFixed(1)} s, ` +
          `upstream's for ${secondsOf(theirs).toFixed(1)} s`,
      }
    if (failedIn(own) > failedIn(theirs) * MARGIN_FACTOR + (margin * 1000) / CONNECT_INTERVAL_MS)
      return {
        figure: 'failures',
        text: `${failedIn(own)} new connections to ${address} failed, and ${failedIn(theirs)} of upstream's`,
      }
    return []
  })
}
