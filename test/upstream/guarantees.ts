/** Holds ours to test/framework/guarantees/bounds.md, however long upstream takes. */
import { boundMs } from '../framework/guarantees/bounds.ts'
import { COMPARED_CLUSTERS } from './clusters.ts'
import type { EventName } from './events.ts'
import {
  backendPolicyOf,
  type Difference,
  type EventResult,
  type Measurement,
  type Outage,
  type Phase,
} from './results.ts'

/** The bound in layer 2 while two healthy nodes remain. `none`: no node is healthy, or clients are cut off. */
const BOUNDS: Readonly<Record<EventName, string>> = {
  hang: 'served-hang',
  'server-hang': 'served-hang',
  'kubeadm-reset': 'served-hang',
  'k3s-killall': 'served-hang',
  reboot: 'served-hang',
  'shutdown-evpn': 'served-hang',
  'power-loss': 'served-crash',
  'server-power-loss': 'served-crash',
  'link-flap': 'served-crash',
  'long-link-flap': 'served-crash',
  pauses: 'served', // a node may pause before the previous one has caught up
  pause: 'served-crash',
  'pause-reused-ports': 'served-crash',
  'long-pause': 'served-crash',
  cut: 'served-partition',
  'cannot-send': 'served-partition',
  'cannot-receive': 'served', // it takes the others for dead, and its gratuitous packets reach their clients
  'pauses-after-cut': 'served',
  'filtered-pause': 'served',
  'half-deaf-pause': 'served',
  'frozen-speaker': 'served-speaker',
  'link-loss': 'served-crash',
  'speaker-stall': 'served-speaker',
  rollout: 'served-planned',
  'restart-reused-ports': 'served-planned',
  drain: 'served',
  'delete-node': 'served',
  'kubelet-restart': 'served',
  'api-restart': 'undisturbed',
  'cpu-shortage': 'none', // time in which a speaker waits for a processor does not count
  'power-loss-all': 'none',
  'switch-reboot': 'none',
  'router-reboot': 'none',
  'rollout-new-clients': 'none',
}

/** With `ha`, these bounds apply to every connection to a Service with policy Cluster. BGP would need BFD for that. */
const AVOIDED: Readonly<Record<string, string>> = {
  'served-crash': 'avoided-crash',
  'served-speaker': 'avoided-crash',
  'served-hang': 'avoided-hang',
}

/** An address that waits out a pause gets that time on top of these bounds. */
const OF_SILENT_NODE = ['served-crash', 'served-partition', 'avoided-crash']

const REUSE_PORTS: readonly EventName[] = ['pause-reused-ports', 'restart-reused-ports']

/** Empty if the measurement is one of upstream, or keeps the guarantees. */
export function brokenGuarantees(result: EventResult, phase: Phase, ours: Measurement): Difference[] {
  const bound = BOUNDS[result.event as EventName]
  if (ours.installation === 'upstream' || bound === 'none') return []
  const { nodes, hasFirewall } = COMPARED_CLUSTERS.find(({ name }) => name === result.cluster)!
  if (hasFirewall) return exceeded('served', ours) // the other guarantees need open ports
  if (phase.name === 'return') return [...exceeded('served', ours), ...failsBack(ours)]
  if (bound === 'undisturbed') return exceeded(bound, ours, lengthOf)
  const lost = REUSE_PORTS.includes(result.event as EventName) ? losesConnections(ours) : []
  if (ours.protocol === 'bgp') return [...exceeded('served', ours), ...lost]
  const avoided = ours.installation === 'ha' ? boundOfAllConnections(bound, ours) : undefined
  return [
    ...exceeded(nodes > 2 ? bound : 'served', ours),
    ...(avoided ? exceeded(avoided, ours, lengthOf) : []),
    ...harmsOtherNode(ours),
    ...lost,
  ]
}

function boundOfAllConnections(bound: string, { isIngress, policy }: Measurement): string | undefined {
  if (isIngress) return 'behind-ingress'
  return policy === 'Cluster' ? AVOIDED[bound] : undefined
}

const lengthOf = ({ fromMs, toMs }: Outage) => toMs - fromMs

/** With policy Cluster, `served` asks only for some connections, because kube-proxy keeps using a dead Pod. */
function exceeded(
  name: string,
  ours: Measurement,
  measure = backendPolicyOf(ours) === 'Local' ? lengthOf : ({ blackoutMs }: Outage) => blackoutMs,
): Difference[] {
  const waitsOutPause = ours.installation !== 'ha' || ours.hasFlows
  const allowedMs = boundMs(name) + (waitsOutPause && OF_SILENT_NODE.includes(name) ? boundMs('pause-wait') : 0)
  return Object.entries(ours.outages).flatMap(([address, all]): Difference | [] => {
    const ms = Math.max(0, ...all.map(measure))
    if (ms <= allowedMs) return []
    const text = `new connections to ${address} failed for ${ms / 1000} s, and ${name} allows ${allowedMs / 1000} s`
    return { figure: 'guarantee', text }
  })
}

/** Upstream does that by chance when a node returns, which would hide it in some runs. */
function harmsOtherNode({ isOnOtherNode, open, lost }: Measurement): Difference[] {
  if (!isOnOtherNode) return []
  const harms: Difference[] = []
  const flows = lost?.['UDP flows']
  if (open?.reset) harms.push({ figure: 'reset', text: `${open.reset} connections through another node were reset` })
  if (flows) harms.push({ figure: 'UDP flows', text: `${flows} UDP flows through another node were lost` })
  return harms
}

/** Upstream's connections stall too where its addresses move, so the comparison alone would not notice. */
function losesConnections({ installation, open }: Measurement): Difference[] {
  if (installation !== 'ha' || open === undefined || open.reset + open.hung === 0) return []
  const text = `${open.reset} open connections were reset and ${open.hung} hang, although nodes keep them`
  return [{ figure: 'guarantee', text }]
}

/** Upstream resets connections at each return, so no comparison would notice that `ha` does too. */
function failsBack({ installation, open }: Measurement): Difference[] {
  if (installation !== 'ha' || !open?.reset) return []
  return [{ figure: 'guarantee', text: `${open.reset} open connections were reset, although nodes keep them` }]
}
