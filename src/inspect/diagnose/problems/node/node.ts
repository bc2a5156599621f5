/** Problems of the nodes that announce the Service: they do not accept packets of clients, or do not forward them. */
import { groupBy } from '../../../../core/sets.ts'
import { shortList } from '../../../../core/words.ts'
import type { Connection, NodeFacts, ProbeAnswer } from '../../../../speaker-api/index.ts'
import { MTU_ADVICE } from '../../causes/advice.ts'
import type { Attempt } from '../../collect/probers.ts'
import {
  addressesOf,
  announcingNodes,
  endpointNodes,
  hasLocalPolicy,
  noAnnouncer,
  notProbed,
  type ServiceSubject,
} from '../../facts.ts'
import { type Details, type Finding, fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { quoted } from '../../foreign/error-chains.ts'
import { isFollowed, lossesOf } from '../../path/losses.ts'
import { testedIn } from '../../path/tested-endpoints.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { differingMtus } from '../l2-answer/interfaces.ts'
import { entries } from './clients.ts'

/** From this share on, a burst can fill the table. */
const NEARLY_FULL = 0.95

const IGNORED_BY_KUBE_PROXY = ['service.kubernetes.io/service-proxy-name', 'service.kubernetes.io/headless']

export const NODE = defineProblems([
  {
    code: 'nextHopSilent',
    check: 'client-path',
    seen: 'a node that announces by BGP answers no ARP or NDP request of other nodes for its own address',
    anchor: GUIDE.bgp,
    isSymptom: true,
    affects: ['bgp-advertise', 'node'],
    service({ probes, service }) {
      const { unresolved = [], attempts = [], traced = [], answers = [] } = probes ?? {}
      const own = service.status?.loadBalancer?.ingress?.map(({ ip }) => ip) ?? []
      const answered = [...own, ...[...attempts, ...traced].map(({ via }) => via)]
      return [...groupBy(unresolved, ({ via }) => via)].flatMap(([via, all]) => {
        const node = all[0].through
        if (answered.includes(via) || !answers.some(answer => answer.node === node)) return []
        const summary =
          `${node} does not answer ${via.includes(':') ? 'NDP' : 'ARP'} requests of ` +
          `${shortList(all.map(({ from }) => from))} for ${via}, the next hop of its route`
        const fix = `look at arp_ignore and ARP filters on ${node}, and at the VLAN and isolation of its switch port`
        return (all.length > 1 ? fail : warn)(summary, { node, fix })
      })
    },
  },
  {
    code: 'forwardingOff',
    check: 'forwarding',
    seen: 'the kernel does not forward packets that arrive on the interface',
    anchor: GUIDE.traffic,
    affects: ['node', 'endpoints'],
    service: subject => [
      ...entries(subject).flatMap(facts => forwardingOff(facts, addressesOf(subject))),
      // It hurts only if packets of other nodes do not reach its Pods, which this then explains.
      ...(subject.probes?.answers ?? [])
        .filter(({ node }) => endpointNodes(subject).includes(node) && !announcingNodes(subject).includes(node))
        .flatMap(facts => forwardingOff(facts, addressesOf(subject)))
        .map((found): Finding => ({ ...found, status: 'warn' })),
    ],
    node: ({ facts }) => (facts === undefined || facts instanceof Error ? undefined : forwardingOff(facts)),
  },
  {
    code: 'conntrackFull',
    check: 'conntrack',
    seen: 'the table of tracked connections is at least 95 % full',
    anchor: GUIDE.traffic,
    affects: ['node', 'endpoints'],
    service: subject =>
      entries(subject).flatMap(({ node, tracked }) => {
        if (tracked === undefined || tracked.count < NEARLY_FULL * tracked.most) return []
        const summary =
          `${node} tracks ${tracked.count} of at most ${tracked.most} connections, ` +
          `and drops new ones when the table is full`
        const fix = 'raise net.netfilter.nf_conntrack_max, and find out which clients open so many'
        return fail(summary, { node, fix })
      }),
  },
  {
    code: 'kubeProxyIgnoresService',
    check: 'kube-proxy',
    seen: 'the Service has a label for which kube-proxy makes no rules',
    unless: 'another proxy forwards its connections',
    anchor: GUIDE.traffic,
    affects: ['node'],
    service(subject) {
      const { labels = {} } = subject.service.metadata
      const label = IGNORED_BY_KUBE_PROXY.find(name => Object.hasOwn(labels, name))
      const isLost = lossesOf(subject).length > 0 || entries(subject).some(answer => notForwarded(answer, subject))
      if (label === undefined || !isLost) return undefined
      return fail(`kube-proxy ignores the Service for its label ${label}, and no other proxy forwards it`, {
        fix: 'remove that label from the Service',
      })
    },
  },
  {
    code: 'kubeProxyNotForwarding',
    check: 'kube-proxy',
    seen: "the node reaches every endpoint, but not the Service's address or cluster IP",
    unless: 'an endpoint does not answer the node: kube-proxy may have chosen that one',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject =>
      entries(subject).flatMap(answer => {
        const found = notForwarded(answer, subject)
        if (found === undefined || !isFollowed(answer.node, subject)) return found ?? []
        return lossesOf(subject).length > 0 ? [] : { ...found, status: 'warn' }
      }),
  },
  {
    code: 'firewallOnNode',
    check: 'client-path',
    seen: "a packet like a client's, from another node, gets no answer through the announcing node",
    unless: 'a trace shows where it ends, or the node itself does not reach the Service or one of its endpoints',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject =>
      entries(subject).flatMap(answer => {
        const broken = attemptsThrough(answer, subject).find(attempt => attempt.answer !== 'accepted')
        if (broken === undefined) return []
        const { through: node, from, address, port } = broken
        const fate = broken.answer === 'refused' ? 'refuses' : 'drops'
        const summary =
          `${node} ${fate} what clients send to ${address} port ${port}, ` +
          `as a test from ${from} shows, although the node itself reaches the endpoints`
        return fail(summary, { node, ...aboutDropped(broken, subject) })
      }),
  },
  {
    code: 'largePacketsLost',
    check: 'large-packets',
    seen: "a short packet like a client's is answered, and one of the full MTU is not",
    anchor: GUIDE.traffic,
    service: subject =>
      announcingNodes(subject).flatMap(node => {
        const cut = subject.probes?.attempts?.find(({ through, loses }) => through === node && loses !== undefined)
        const isAtPod = testedIn(subject).some(one => one.tried.some(({ from, loses }) => from === one.node && loses))
        // kube-proxy may have sent the long packets to an endpoint that answers none.
        const isChance = testedIn(subject).some(({ unanswered }) => unanswered.includes(node))
        if (cut === undefined || isAtPod || isChance || lossesOf(subject).length > 0) return []
        const statement = `large packets to ${cut.address} are lost between ${cut.from} and ${cut.through}`
        return fail(`${statement}: ${sizesOf(cut)}`, { node: cut.through, fix: mtuAdvice(subject) })
      }),
  },
  {
    check: 'forwarding',
    after: ['client', 'return-path', 'conntrack', 'kube-proxy', 'client-path', 'large-packets'],
    service(subject) {
      if (announcingNodes(subject).length === 0) return noAnnouncer(subject)
      const answers = entries(subject)
      if (answers.length === 0) return notProbed(subject)
      const forwarding = answers.filter(answer => isFollowed(answer.node, subject) || !whyUntestable(answer))
      const untested = [
        ...new Set(answers.flatMap(answer => (forwarding.includes(answer) ? [] : whyUntestable(answer)!))),
      ]
      const nodes = (forwarding.length > 0 ? forwarding : answers).map(({ node }) => node).join(', ')
      const what = forwarding.length > 0 ? 'accepted and forwarded to its endpoints' : 'accepted'
      return [
        pass(`packets for the Service are ${what} on ${nodes}`),
        ...untested.map(why => skipped(why, { check: 'kube-proxy', isUntested: true })),
        ...(subject.probes?.silent ?? [])
          .filter(({ node }) => announcingNodes(subject).includes(node))
          .map(({ node, error }) => unknown(`the speaker on ${node} did not test it: ${quoted(error)}`, { node })),
      ]
    },
    node({ facts }) {
      if (facts === undefined) return undefined
      if (facts instanceof Error) return unknown(`its speaker cannot be asked about the kernel: ${facts.message}`)
      const names = facts.interfaces.map(({ name, carrier }) => `${name}${carrier ? '' : ' (no carrier)'}`)
      return pass(`it accepts packets of clients on ${names.join(', ')}, and forwards them`)
    },
  },
])

function aboutDropped({ through: node, address, port, answer }: Attempt, { clues }: ServiceSubject): Details {
  const rules = 'nft list ruleset or iptables-save'
  const policies = [...new Set(Object.values(clues?.backends ?? {}).flatMap(pod => pod.policies ?? []))]
  const byPolicy = {
    cause: `NetworkPolicy ${shortList(policies)} does not let clients in`,
    test: 'it allows neither their addresses nor those of the nodes',
  }
  const byRule = {
    cause: `another rule on ${node} takes port ${port} before kube-proxy (a hostPort, a second load balancer, NOTRACK)`,
    test: `${rules} has one for that port`,
  }
  if (answer === 'refused')
    return {
      fix: `on ${node}, run ${rules}`,
      candidates: [byRule, { cause: `a firewall on ${node} rejects the packets`, test: 'it has a rule with reject' }],
    }
  return {
    fix: `on ${node}, run tcpdump -n -i any host ${address} while you repeat this, and ${rules}`,
    candidates: [
      ...(policies.length > 0 ? [byPolicy] : []),
      { cause: `a firewall on ${node} drops the packets`, test: 'they arrive, and no answer leaves' },
      {
        cause: `the switch, hypervisor or cloud drops packets from or to ${address}, as protection against spoofing`,
        test: 'none arrives, or answers leave',
      },
      byRule,
    ],
  }
}

export function sizesOf({ passes, loses }: Pick<Connection, 'passes' | 'loses'>): string {
  return `${passes === undefined ? 'short ones' : `those of ${passes} bytes`} pass, and those of ${loses} bytes do not`
}

export function mtuAdvice(subject: ServiceSubject): string {
  const sizes = differingMtus(subject)
  return sizes === undefined ? MTU_ADVICE : `give the nodes the same MTU: it is ${sizes}`
}

/** The speaker does not say which family it is, so the advice has that of each address. */
function forwardingOff({ node, interfaces }: NodeFacts, addresses: readonly string[] = []): Finding[] {
  const [hasIpv4, hasIpv6] = [addresses.some(ip => !ip.includes(':')), addresses.some(ip => ip.includes(':'))]
  const packets = hasIpv6 && !hasIpv4 ? 'IPv6 packets' : 'packets'
  return interfaces
    .filter(({ isForwarding }) => !isForwarding)
    .map(({ name }) => {
      const ipv4 = ['net.ipv4.ip_forward=1', `net.ipv4.conf.${name.replaceAll('.', '/')}.forwarding=1`]
      const settings = [...(hasIpv4 || !hasIpv6 ? ipv4 : []), ...(hasIpv6 ? ['net.ipv6.conf.all.forwarding=1'] : [])]
      return fail(`${node} does not forward ${packets} that arrive on ${name}`, {
        node,
        fix: `on ${node}, run sysctl -w ${settings.join(' ')}, and keep that in /etc/sysctl.d`,
      })
    })
}

function tcpEndpoints({ connections }: ProbeAnswer): Connection[] {
  return connections.filter(({ to, protocol }) => to === 'endpoint' && protocol === undefined)
}

/** Why connections from the node to the Service say nothing about kube-proxy. */
function whyUntestable(answer: ProbeAnswer): string | undefined {
  const endpoints = tcpEndpoints(answer)
  if (answer.untested !== undefined) return 'kube-proxy was not tested, because an endpoint is outside the cluster'
  if (endpoints.length === 0) return 'only TCP endpoints can be tested'
  if (endpoints.every(({ isOpen }) => isOpen)) return undefined
  return `not every endpoint answers ${answer.node}, so kube-proxy cannot be tested there`
}

/** kube-proxy, or its replacement in the CNI, also forwards connections from the node itself to the endpoints. */
function notForwarded(answer: ProbeAnswer, { service }: ServiceSubject): Finding | undefined {
  if (whyUntestable(answer) !== undefined) return undefined
  const { node, connections } = answer
  const closedTo = (what: Connection['to']) => connections.filter(({ to, isOpen }) => to === what && !isOpen)
  const isLimited = service.spec?.loadBalancerSourceRanges?.length
  const isBypassed = service.status?.loadBalancer?.ingress?.some(({ ipMode }) => ipMode === 'Proxy')
  const hasOwn = tcpEndpoints(answer).some(({ on }) => on === node)
  const inner = service.spec?.internalTrafficPolicy === 'Local' && !hasOwn ? [] : closedTo('clusterIP')
  const deciding = isLimited || isBypassed ? inner : closedTo('address')
  // The node may have reached the address through another node. The cluster IP shows whether its own kube-proxy works.
  const [report, closed] = deciding.length > 0 ? [fail, deciding] : [warn, inner]
  if (closed[0] === undefined) return undefined
  const places = closed.map(({ address, port }) => `${address} port ${port}`).join(' and ')
  const summary = `on ${node}, connections to ${places} do not reach the endpoints, which do answer: ${closed[0].why}`
  const fix = `look at kube-proxy on ${node}, or at the CNI if it replaces it: does it run, what does its log say?`
  return report(summary, { node, fix })
}

/** Test packets from other nodes. They count only if the node itself reaches the Service and every endpoint. */
function attemptsThrough(answer: ProbeAnswer, subject: ServiceSubject) {
  const { service, probes } = subject
  const endpoints = tcpEndpoints(answer).filter(({ on }) => !hasLocalPolicy(subject) || on === answer.node)
  const isKnown = endpoints.length > 0 && endpoints.every(({ isOpen }) => isOpen)
  if (!isKnown || service.spec?.loadBalancerSourceRanges?.length) return []
  if (notForwarded(answer, subject)?.status === 'fail' || isFollowed(answer.node, subject)) return []
  return (probes?.attempts ?? []).filter(({ through }) => through === answer.node)
}
