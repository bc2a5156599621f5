/** Packets have arrived on a node, and did not leave it although its kernel has a route for them. */
import { shortList } from '../../../../core/text/words.ts'
import { probeOn, type ServiceSubject, sourceRanges } from '../../facts.ts'
import { type Description, endpointsBehind, flowOf, lossProblem, RULES, share } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { workingRoutes } from '../../path/pod-network.ts'
import { aboutPolicy, policiesAgainst } from '../../path/policies.ts'
import { portsWithoutEndpoint, proxyOn } from '../../path/proxy.ts'
import { defineProblems } from '../../problem.ts'

export const LOST_IN_NODE = defineProblems([
  lossProblem({
    code: 'nodeDrops',
    check: 'client-path',
    seen: 'test packets do not leave a node, although its kernel has a route for them',
    matches: ({ end, obstacle }) => end === 'node' && obstacle === undefined,
    // Speakers cannot read the firewall, so that is what remains.
    describe: (loss, subject) =>
      [byRoute, byCounter, byPolicy, byProxy, byBridge, byPort].map(by => by(loss, subject)).find(Boolean) ??
      byRule(loss, subject),
  }),
  lossProblem({
    code: 'clientFiltered',
    check: 'client',
    seen: 'the reset with which `--client` ends a test connection arrives on the announcing node, and does not go on',
    matches: ({ test }) => test === 'reset',
    describe: ({ node, from }) => ({
      statement: `${node} drops packets from client ${from}`,
      cause: 'they arrive, and do not go on',
      fix: `on ${node}, look for a firewall rule against that address: ${RULES}, tc filter show`,
    }),
  }),
])

/** Which packets, and what is seen of them. `action` is such as `a firewall drops`. */
function dropped(action: string, loss: Loss, subject: ServiceSubject): Description {
  const { nodes, to, isAnswer, isHeld, interface: name, sender, passed } = loss
  const behind = endpointsBehind(loss, subject)
  const pods = behind.length === 1 ? behind[0]!.name : shortList(behind.map(({ pod, address }) => pod ?? address!))
  const arrive = `they ${isHeld ? 'are sent' : 'arrive'} ${nodes.length > 1 || name === 'lo' ? 'there' : `on ${name}`}`
  if (isAnswer)
    return {
      statement: `${action} ${share(loss, 'replies')} of ${pods} to packets ${flowOf(loss)}`,
      cause: `${arrive}, and do not leave`,
    }
  if (to !== undefined && sender === 'node')
    return {
      statement: `${action} ${share(loss)} for port ${to.port} of ${pods}`,
      cause: `${arrive}, and do not go on to the Pod`,
    }
  const isForSome = behind.length > 0 && (to !== undefined || passed > 0)
  return {
    statement: `${action} ${isForSome && to === undefined ? 'packets' : share(loss)} ${flowOf(loss)}`,
    cause: `${arrive}, and do not go on to ${isForSome ? pods : 'an endpoint'}`,
  }
}

/** No trace sees what goes into an interface that is not connected, as that of a VPN may be. */
function byRoute(loss: Loss, subject: ServiceSubject): Description | undefined {
  const { node, isAnswer } = loss
  const { connections = [], interfaces = [] } = probeOn(node, subject) ?? {}
  const behind = endpointsBehind(loss, subject).filter(one => one.node !== node)
  const [used, ...others] = behind.map(({ address }) => connections.find(one => one.address === address)?.leavesBy)
  const usual = workingRoutes(subject).map(one => one.interface)
  if (isAnswer || used === undefined || others.includes(undefined) || usual.length === 0) return undefined
  if (usual.includes(used) || interfaces.some(({ name }) => name === used)) return undefined
  return {
    statement: `the route of ${node} to ${behind[0]!.name} is wrong`,
    cause: `it leads into ${used}, and other nodes use ${usual[0]}`,
    fix: `on ${node}, remove the route or rule (a VPN?) that takes the Pod network: ip route get ${behind[0]!.address}`,
  }
}

/** Every interface has one of these, and they drop only when its link is full. */
const USUAL_QUEUES = ['mq', 'fq', 'fq_codel', 'pfifo_fast']

/** The counters include other traffic, so one counts only if it can account for all the packets. */
function byCounter(loss: Loss, subject: ServiceSubject): Description | undefined {
  const { counted = [], node, count, passed } = loss
  const found = counted.find(one => one.count >= count && (passed > 0 || !USUAL_QUEUES.includes(one.kind ?? '')))
  const known =
    found &&
    {
      qdisc: [
        `tc (qdisc ${found.kind} on ${found.interface})`,
        'look at its limits and filters: tc -s qdisc, tc filter',
      ],
      ipsec: ['an IPsec policy', 'run ip xfrm policy and ip xfrm state, and read /proc/net/xfrm_stat'],
      conntrack: ['connection tracking', 'raise net.netfilter.nf_conntrack_max, and run conntrack -S'],
      neighbors: ['the full neighbor table', 'raise net.ipv4.neigh.default.gc_thresh3, or that of IPv6'],
    }[found.by]
  return known && { ...dropped(`${known[0]} on ${node} drops`, loss, subject), fix: `on ${node}, ${known[1]}` }
}

function byPolicy(loss: Loss, subject: ServiceSubject): Description | undefined {
  const behind = endpointsBehind(loss, subject)
  const policies = policiesAgainst(behind, loss, subject)
  if (loss.isAnswer || policies.length === 0 || behind.some(({ node = '' }) => !loss.nodes.includes(node)))
    return undefined
  return {
    ...dropped(`NetworkPolicy ${shortList(policies)} drops`, loss, subject),
    ...aboutPolicy(policies, loss, subject),
  }
}

/** kube-proxy rejects the packets of a Service in which it knows no endpoint, and drops those of some clients. */
function byProxy(loss: Loss, subject: ServiceSubject): Description | undefined {
  const { node, to, rejection, passed, sender, address } = loss
  const { advice, isUnhealthy, failsClusterIP, failsAddress, knowsNoEndpoint, symptom } = proxyOn(node!, subject)
  if (to !== undefined || rejection === 'prohibited' || rejection === 'reset') return undefined
  if (
    portsWithoutEndpoint(subject).some(({ port, protocol = 'TCP' }) => port === loss.port && protocol === loss.protocol)
  )
    return { statement: `kube-proxy on ${node} rejects packets ${flowOf(loss)}`, cause: 'no endpoint has that port' }
  if (knowsNoEndpoint)
    return {
      statement: `kube-proxy on ${node} drops packets ${flowOf(loss)}`,
      cause: 'it knows no endpoint on its node, although there is one',
      fix: `check that kube-proxy's node name (--hostname-override) is ${node}, and that it reaches the API server`,
    }
  const statement = `kube-proxy on ${node} has no working rule for packets ${flowOf(loss)}`
  if (isUnhealthy) return { statement, cause: symptom, ...advice }
  const failsItself = failsClusterIP || (failsAddress && sender === 'node' && sourceRanges(subject).length === 0)
  if (!failsItself || passed > 0) return undefined
  return {
    statement,
    cause: `the node itself reaches the endpoints, but not ${failsClusterIP ? 'the cluster IP' : address}`,
    ...advice,
    candidates: [
      {
        cause: "kube-proxy's rule is missing or out of date",
        test: `its chains in ${RULES} lack ${address}, or drop it`,
      },
      { cause: `a firewall or NAT rule on ${node} takes the packets`, test: 'another chain has a rule for them' },
      {
        cause: "a routing rule, as of a VPN, takes packets with kube-proxy's mark 0x4000",
        test: 'ip rule has a fwmark',
      },
    ],
  }
}

/** After translation such a bridge sends the frame on by itself, and never by the port on which it came. */
function byBridge(loss: Loss, subject: ServiceSubject): Description | undefined {
  const { node, to, rejection } = loss
  const behind = endpointsBehind(loss, subject)
  const bridge = probeOn(node, subject)?.interfaces.find(({ isFilteredBridge }) => isFilteredBridge)?.name
  if (to || rejection || !bridge || behind.length === 0 || behind.some(one => one.node === node)) return undefined
  return {
    statement: `the bridge ${bridge} of ${node} drops packets ${flowOf(loss)} for Pods on other nodes`,
    cause: 'br_netfilter translates them, and it has no hairpin mode for the port on which they came',
    fix: `on ${node}, ip link set ${bridge} promisc on, or turn hairpin mode on for the bridge's port`,
  }
}

function byPort(loss: Loss, subject: ServiceSubject): Description | undefined {
  const { node, isHeld, interface: name } = loss
  if (!isHeld) return undefined
  return {
    ...dropped(`the bridge or bond ${name} of ${node} drops`, loss, subject),
    fix: `on ${node}, run bridge link, and nft list ruleset bridge or ebtables-save`,
    candidates: [
      { cause: `the port of ${name} is down, blocked or no longer attached`, test: 'it is not listed as forwarding' },
      { cause: `a firewall rule on ${node} for the bridge drops the frames`, test: 'it is' },
    ],
  }
}

function byRule(loss: Loss, subject: ServiceSubject): Description {
  const { node, nodes, rejection, to, sender, from, port, passed } = loss
  if (rejection === 'reset' && to === undefined && sender === 'node')
    return {
      ...dropped(`a netfilter rule on ${shortList(nodes)} refuses`, loss, subject),
      fix: `on ${node}, run ${RULES}`,
      candidates: [
        {
          cause: `another rule takes port ${port} before kube-proxy (a hostPort, a second load balancer)`,
          test: 'it has a DNAT or redirect for that port',
        },
        { cause: `a firewall on ${node} rejects the packets`, test: 'it has a rule with reject' },
      ],
    }
  const isLimited = passed > 0 && (to !== undefined || endpointsBehind(loss, subject).length === 0)
  const rule =
    sender === 'node'
      ? "a rule that drops or rejects them in any table, and at the FORWARD chain's policy (Docker, ufw, firewalld), " +
        'also in iptables-legacy-save'
      : `a rule against ${from}, or one that lets only some networks in: packets from nodes pass`
  const verb = rejection === 'timeExceeded' ? 'lets the TTL end for' : rejection ? 'rejects' : 'drops'
  return {
    ...dropped(`a firewall on ${shortList(nodes)} ${verb}`, loss, subject),
    fix: `on ${node}, look in ${RULES} for ${isLimited ? 'a limit on the rate or the number of connections' : rule}`,
  }
}
