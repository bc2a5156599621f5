/** Test packets have arrived on a node, and did not leave it although its kernel has a route for them. */
import { shortList } from '../../../../core/words.ts'
import type { ServiceSubject } from '../../facts.ts'
import type { Finding } from '../../finding.ts'
import { endpointsBehind, flowOf, type Loss, lossesOnPath, namesOf, report, share } from '../../path/losses.ts'
import { policiesAgainst, reportPolicy } from '../../path/policies.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { byProxy, RULES } from './translation.ts'

/** Every interface has one of these, and they drop only when its link is full. */
const USUAL_QUEUES = ['mq', 'fq', 'fq_codel', 'pfifo_fast']

/** What else drops packets in a node. Speakers cannot read the firewall, so that is what remains. */
const CULPRITS = [byRoute, byCounter, byProxy, byBridge, byPolicy, byPort]

export const LOST_IN_NODE = defineProblems([
  {
    code: 'nodeDrops',
    check: 'client-path',
    seen: 'test packets do not leave a node, although its kernel has a route for them',
    anchor: GUIDE.traffic,
    isSymptom: true,
    affects: ['client'],
    yieldsToOthers: true,
    service: subject =>
      lossesOnPath(subject)
        .filter(({ fate }) => fate.end === 'node' && fate.obstacle === undefined)
        .map(
          loss =>
            CULPRITS.reduce<Finding | undefined>((found, by) => found ?? by(loss, subject), undefined) ??
            byRule(loss, subject),
        ),
  },
])

/** Which packets, and what is seen of them. */
function dropped(loss: Loss, subject: ServiceSubject): string {
  const { fate, series, nodes } = loss
  const behind = endpointsBehind(loss, subject)
  const pods = behind.length === 1 ? behind[0]!.name : shortList(behind.map(({ pod, address }) => pod ?? address!))
  const place = nodes.length > 1 || fate.interface === 'lo' ? 'there' : `on ${fate.interface}`
  const arrive = `they ${fate.isHeld ? 'are sent' : 'arrive'} ${place}`
  if (fate.isAnswer)
    return `${share(loss, 'answers')} of ${pods} to packets ${flowOf(series)}: ${arrive}, and do not leave`
  if (fate.to !== undefined && series.kind === 'node')
    return `${share(loss)} for port ${fate.to.port} of ${pods}: ${arrive}, and do not go on to the Pod`
  const isForSome = behind.length > 0 && (fate.to !== undefined || loss.passed > 0)
  const which = isForSome && fate.to === undefined ? 'packets' : share(loss)
  return `${which} ${flowOf(series)}: ${arrive}, and do not go on to ${isForSome ? pods : 'an endpoint'}`
}

/** No trace sees what goes into an interface that is not connected, as that of a VPN may be. */
function byRoute(loss: Loss, subject: ServiceSubject): Finding | undefined {
  const { node, isAnswer } = loss.fate
  const { answers = [] } = subject.probes ?? {}
  const behind = endpointsBehind(loss, subject).filter(one => one.node !== node)
  const own = answers.find(answer => answer.node === node)?.connections ?? []
  const [way, ...others] = behind.map(({ address }) => own.find(one => one.address === address)?.leavesBy)
  const usual = answers.flatMap(({ node: from, connections }) =>
    connections.flatMap(({ on = from, interface: name }) => (on !== from && name) || []),
  )
  const facing = answers.flatMap(({ interfaces }) => interfaces.map(({ name }) => name))
  if (isAnswer || way === undefined || others.includes(undefined) || usual.length === 0) return undefined
  if ([...usual, ...facing].includes(way)) return undefined
  const { name, address } = behind[0]!
  const summary = `the route of ${node} to ${name} is wrong: it leads into ${way}, and other nodes use ${usual[0]}`
  return report(loss, subject, summary, {
    fix: `on ${node}, remove the route or rule, as of a VPN, that takes the Pod network: ip route get ${address}`,
  })
}

/** The counters include other traffic, so one counts only if it can account for all the packets. */
function byCounter(loss: Loss, subject: ServiceSubject): Finding | undefined {
  const { counted = [], node, count } = loss.fate
  const found = counted.find(one => one.count >= count && (loss.passed > 0 || !USUAL_QUEUES.includes(one.kind ?? '')))
  if (found === undefined) return undefined
  const [culprit, advice] =
    {
      qdisc: [
        `tc (qdisc ${found.kind} on ${found.interface})`,
        'look at its limits and filters: tc -s qdisc, tc filter',
      ],
      ipsec: ['an IPsec policy', 'run ip xfrm policy and ip xfrm state, and read /proc/net/xfrm_stat'],
      conntrack: ['connection tracking', 'raise net.netfilter.nf_conntrack_max, and run conntrack -S'],
      neighbors: ['the full neighbor table', 'raise net.ipv4.neigh.default.gc_thresh3, or that of IPv6'],
    }[found.by] ?? []
  if (culprit === undefined) return undefined
  return report(loss, subject, `${culprit} on ${node} drops ${dropped(loss, subject)}`, {
    fix: `on ${node}, ${advice}`,
  })
}

/** After translation such a bridge sends the frame on by itself, and never by the port on which it came. */
function byBridge(loss: Loss, subject: ServiceSubject): Finding | undefined {
  const { node, to, rejection } = loss.fate
  const { interfaces = [] } = subject.probes?.answers.find(answer => answer.node === node) ?? {}
  const behind = endpointsBehind(loss, subject)
  const bridge = interfaces.find(({ isFilteredBridge }) => isFilteredBridge)?.name
  const isForOthers = behind.length > 0 && behind.every(one => one.node !== node)
  if (to || rejection || !isForOthers || !bridge) return
  const summary =
    `the bridge ${bridge} of ${node} drops packets ${flowOf(loss.series)} for Pods on other nodes: ` +
    `br_netfilter translates them, and it has no hairpin mode for the port on which they came`
  return report(loss, subject, summary, {
    fix: `on ${node}, ip link set ${bridge} promisc on, or turn hairpin mode on for the bridge's port`,
  })
}

function byPolicy(loss: Loss, subject: ServiceSubject): Finding | undefined {
  const { isAnswer, source, to } = loss.fate
  const behind = endpointsBehind(loss, subject)
  if (isAnswer || !behind.every(({ node = '' }) => loss.nodes.includes(node))) return undefined
  const policies = policiesAgainst(behind, { ...loss.series, source: source!, port: to?.port }, subject)
  if (policies.length === 0) return undefined
  const summary = `NetworkPolicy ${shortList(policies)} drops ${dropped(loss, subject)}`
  return reportPolicy(loss, subject, summary, behind)
}

function byPort(loss: Loss, subject: ServiceSubject): Finding | undefined {
  const { node, isHeld, interface: name } = loss.fate
  if (!isHeld) return undefined
  return report(loss, subject, `the bridge or bond ${name} of ${node} drops ${dropped(loss, subject)}`, {
    fix: `on ${node}, run bridge link, and nft list ruleset bridge or ebtables-save`,
    candidates: [
      { cause: `the port of ${name} is down, blocked or no longer attached`, test: 'it is not listed as forwarding' },
      { cause: `a firewall rule on ${node} for the bridge drops the frames`, test: 'it is' },
    ],
  })
}

function byRule(loss: Loss, subject: ServiceSubject): Finding {
  const { fate, series, passed } = loss
  const { node, rejection, to } = fate
  const nodes = namesOf(loss)
  if (rejection === 'reset' && to === undefined && series.kind === 'node')
    return report(loss, subject, `a netfilter rule on ${nodes} refuses ${dropped(loss, subject)}`, {
      fix: `on ${node}, run ${RULES}`,
      candidates: [
        {
          cause: `another rule takes port ${series.port} before kube-proxy (a hostPort, a second load balancer)`,
          test: 'it has a DNAT or redirect for that port',
        },
        { cause: `a firewall on ${node} rejects the packets`, test: 'it has a rule with reject' },
      ],
    })
  const isSporadic = passed > 0 && (to !== undefined || endpointsBehind(loss, subject).length === 0)
  const suspects = isSporadic
    ? 'a rule that limits the rate or the number of connections'
    : series.kind === 'node'
      ? "a rule that drops or rejects them in any table, and at the FORWARD chain's policy (Docker, ufw, firewalld), " +
        'also in iptables-legacy-save'
      : `a rule against ${series.source}, or one that lets only some networks in: packets from nodes pass`
  const verb = rejection === 'timeExceeded' ? 'lets the TTL end for' : rejection ? 'rejects' : 'drops'
  return report(loss, subject, `a firewall on ${nodes} ${verb} ${dropped(loss, subject)}`, {
    fix: `on ${node}, look in ${RULES} for ${suspects}`,
  })
}
