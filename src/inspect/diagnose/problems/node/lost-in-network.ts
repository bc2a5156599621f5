/** Test packets have left a node, and did not arrive on the next one, or got no answer from their Pod. */
import { shortList } from '../../../../core/words.ts'
import { nodeWith } from '../../collect/probers.ts'
import { announcingNodes, type ServiceSubject } from '../../facts.ts'
import { type Details, type Finding, fail } from '../../finding.ts'
import type { Fate } from '../../path/follow.ts'
import {
  countOf,
  endpointAt,
  flowOf,
  isOnLink,
  LEAST_LOST,
  type Loss,
  lossesOnPath,
  namesOf,
  report,
  share,
  tracedIn,
} from '../../path/losses.ts'
import { askedIn } from '../../path/neighbor-answers.ts'
import { policiesAgainst, reportPolicy } from '../../path/policies.ts'
import { testedIn } from '../../path/tested-endpoints.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { isTunnel, TUNNEL_ADVICE, withoutOwnRoute } from './routing.ts'

const LOSS_ADVICE =
  'look at the link: ip -s link, and cable and switch port for errors, congestion or a rate limit; ' +
  'and for two hosts with one MAC'

export const LOST_IN_NETWORK = defineProblems([
  {
    code: 'packetLoss',
    check: 'client-path',
    seen: 'of test packets that take the same way between two nodes, some arrive and some do not',
    anchor: GUIDE.traffic,
    affects: ['installation', 'membership', 'l2-answer', 'bgp-advertise', 'node'],
    // Each of these rests on a few packets.
    service: subject => [
      ...lossesOnPath(subject)
        .filter(isSporadic)
        .map(loss => {
          const summary = `the network ${between(loss)} loses ${share(loss)} ${flowOf(loss.series)}, or their answers`
          return report(loss, subject, summary, { node: undefined, fix: LOSS_ADVICE })
        }),
      ...announcingNodes(subject).flatMap(node => untracedLoss(node, subject) ?? []),
    ],
  },
  {
    code: 'networkDrops',
    check: 'client-path',
    seen: 'test packets leave one node, and do not arrive on the next',
    unless: 'another host answers for the address, and gets them',
    anchor: GUIDE.traffic,
    isSymptom: true,
    yieldsToOthers: true,
    service: subject =>
      lossesOnPath(subject)
        .filter(loss => loss.fate.end === 'network' && !isSporadic(loss) && !goesToOtherHost(loss, subject))
        .map(loss => report(loss, subject, ...(misdirected(loss, subject) ?? onTheWire(loss, subject)))),
  },
])

export const LOST_IN_POD = defineProblems([
  {
    code: 'podDoesNotAnswer',
    check: 'answer',
    seen: "a node passes test packets to its Pod, and the Pod's answer does not come",
    anchor: GUIDE.traffic,
    service: subject =>
      lossesOnPath(subject)
        .filter(({ fate }) => fate.end === 'pod')
        .flatMap(loss => {
          const wrong = misdirected(loss, subject)
          return wrong ? report(loss, subject, ...wrong) : (atPod(loss, subject) ?? [])
        }),
  },
])

function isSporadic({ fate, passed }: Loss): boolean {
  return fate.end === 'network' && !fate.hasWrongMac && passed > 0
}

/** A link that loses packets may also lose the node's trace. The nodes of the endpoints still see a part of the way. */
function untracedLoss(node: string, subject: ServiceSubject): Finding | undefined {
  const all = tracedIn(subject).filter(({ through, protocol }) => through === node && protocol === 'TCP')
  const fates = all.flatMap(({ kind, fates }) => (kind === 'node' ? fates : []))
  const lost = fates.filter(({ end }) => end === 'unknown')
  const isAlsoServed = ({ to }: Fate) => to && fates.some(one => one.end === 'passed' && one.to?.address === to.address)
  if (countOf(lost.filter(isAlsoServed)) < LEAST_LOST) return undefined
  const some = `${countOf(lost)} of ${countOf(fates)} packets ${flowOf(all[0]!)}`
  return fail(`${some} are lost at ${node} or on its link, although others that take the same way pass`, {
    fix: LOSS_ADVICE,
    evidence: [`the trace of ${node} does not show where they end`],
  })
}

/** The node has sent the packets another way than those that arrive. */
function misdirected(loss: Loss, subject: ServiceSubject): [string, Details] | undefined {
  const { fate, series } = loss
  const { node, next, nextHop, interface: by, isAnswer, arrivedOn, to } = fate
  const { nodes } = subject.cluster.snapshot
  const hop = nextHop?.address ?? ''
  if (fate.hasWrongMac) {
    const sends = `${node} sends packets for ${nodeWith(hop, nodes)} (${hop}) to ${nextHop!.mac}, which is not its MAC`
    return nextHop!.isPermanent
      ? [`${sends}: a permanent neighbor entry is wrong`, { fix: `on ${node}, ip neighbor del ${hop} dev ${by}` }]
      : [
          `${sends}: another host has that address, or the neighbor entry is out of date`,
          { fix: `on ${node}, see who answers (metallbctl probe), and run ip neighbor del ${hop} dev ${by}` },
        ]
  }
  if (loss.passed > 0) return undefined
  const way = `by ${by}${nextHop === undefined || hop === to?.address || hop === fate.source ? '' : ` via ${hop}`}`
  if (isAnswer) {
    const isAround = isOnLink(fate, series) && nextHop !== undefined && hop !== series.source
    if (by === arrivedOn && !isAround) return undefined
    return [
      `the route of ${node} back to ${next} is wrong: requests arrive on ${arrivedOn}, and answers leave ${way}`,
      { fix: `on ${node}, run ip rule and ip route show table all, and let answers leave by ${arrivedOn}` },
    ]
  }
  if (to === undefined || !isUnusual(loss, subject)) return undefined
  const { name, node: host } = endpointAt(to.address, subject)
  if (host === node) return withoutOwnRoute(node!, name)
  return [
    `${node} does not use the CNI's route to ${name} on ${host}: it sends the packets ${way}, where they are lost`,
    {
      fix: `on ${node}, run ip route get fibmatch ${to.address}, and ip rule`,
      candidates: [
        { cause: `the CNI has given ${node} no route to the Pods of ${host}`, test: 'ip route has none' },
        {
          cause: 'a rule or a more specific route wins: static, of a VPN, or received by BGP (toReceive of frr-k8s)',
          test: "ip route has the CNI's route too",
        },
      ],
    },
  ]
}

/** Connections that do work between nodes show what a route to Pods looks like in this cluster. */
function isUnusual({ fate }: Loss, subject: ServiceSubject): boolean {
  const { answers = [] } = subject.probes ?? {}
  const hop = fate.nextHop?.address
  const tried = answers.flatMap(({ node, connections }) => connections.map(one => ({ ...one, from: node })))
  const working = tried.filter(one => one.interface !== undefined && one.on !== undefined && one.on !== one.from)
  const own = tried.find(({ from, address }) => from === fate.node && address === fate.to?.address)
  if (hop !== undefined && own?.defaultGateway === hop)
    return !own.answersPing && !working.some(({ gateway }) => gateway === hop)
  if (fate.end === 'pod' || working.length === 0) return false
  const hostOf = (gateway = '') => nodeWith(gateway, subject.cluster.snapshot.nodes)
  const isAround = working.every(({ gateway, on }) => hostOf(gateway) === on) && hostOf(hop) !== fate.next
  const hasOtherInterface = working.every(
    one => one.interface === working[0]!.interface && one.interface !== fate.interface,
  )
  return isAround || (hasOtherInterface && hostOf(hop) !== fate.next)
}

/** If another host answers ARP or NDP for the address, test packets are sent to it too. */
function goesToOtherHost({ fate, series }: Loss, subject: ServiceSubject): boolean {
  const isDisputed = askedIn(subject).some(({ ip, others }) => ip === series.address && others.size > 0)
  return isDisputed && isOnLink(fate, series) && !fate.isAnswer
}

/** A node that is part of every broken path is where to look. */
function between({ all }: Loss): string {
  const pairs = all.map(({ fate }) => [fate.node!, fate.next!])
  const common = pairs[0]!.find(node => pairs.every(pair => pair.includes(node)))
  const others = [...new Set(pairs.flat())].filter(node => node !== common).sort()
  return common === undefined ? 'between the nodes' : `between ${common} and ${shortList(others)}`
}

function onTheWire(loss: Loss, subject: ServiceSubject): [string, Details] {
  const { fate, series, all } = loss
  const nexts = shortList([...new Set(all.map(({ fate }) => fate.next!))].sort())
  const verb = fate.rejection === undefined ? 'drops' : 'rejects'
  const isMutual = all.some(({ fate }) => loss.nodes.includes(fate.next!))
  const [sender, receiver] = isMutual ? ['one node', 'the next'] : [namesOf(loss), nexts]
  const seen = `leave ${sender} by ${fate.interface}, and do not arrive on ${receiver}`
  if (isOnLink(fate, series))
    return fate.isAnswer
      ? [
          `the switch or hypervisor ${verb} answers from ${series.address}: they ${seen}`,
          {
            fix: `let the port of ${namesOf(loss)} send from ${series.address}: protection against spoofing, an ACL`,
          },
        ]
      : [
          `the switch or hypervisor ${verb} packets ${flowOf(series)}: they ${seen}`,
          {
            fix: `look at the port of ${nexts} for an access list, a security group or protection against spoofing`,
          },
        ]
  const what = `${fate.isAnswer ? 'answers of' : 'packets for'} ${endpointAt(fate.to?.address, subject).name}`
  if (isTunnel(fate.interface, fate.node, subject))
    return [
      `the tunnel ${fate.interface} carries no packets ${between(loss)}: ${what} enter it, and do not arrive`,
      TUNNEL_ADVICE,
    ]
  return [
    `the Pod network is broken ${between(loss)}: ${what} ${seen}`,
    { fix: "let the switch, hypervisor or cloud pass packets with Pods' addresses: source/destination check, ACL" },
  ]
}

/** Undefined if the Pod does not answer its own node either, which another row says. */
function atPod(loss: Loss, subject: ServiceSubject): Finding | undefined {
  const { node, to, source, rejection } = loss.fate
  const endpoint = endpointAt(to!.address, subject)
  const tested = testedIn(subject).find(({ address, port }) => address === to!.address && port === to!.port)
  if (tested?.answered.length === 0) return undefined
  const pod = `${endpoint.name} on ${node}`
  const verb = rejection === undefined ? 'does not answer' : 'refuses'
  if (loss.passed > 0)
    return report(loss, subject, `${pod} ${verb} ${share(loss)} that it gets on port ${to!.port}`, {
      fix: 'see whether its program is overloaded or restarts, and whether a rule in the Pod drops or limits packets',
    })
  if (nodeWith(to!.address, subject.cluster.snapshot.nodes) !== undefined)
    return report(
      loss,
      subject,
      `a firewall on ${node} blocks packets from ${source} to ${endpoint.name}: ` +
        `it has the node's network, and answers only the node itself`,
      {
        fix: `on ${node}, let the INPUT chain accept port ${to!.port} (ufw, firewalld)`,
      },
    )
  const summary = `${pod} answers its own node, but ${verb} the packets that it gets from ${source}`
  const policies = policiesAgainst([endpoint], { ...loss.series, source: source!, port: to!.port }, subject)
  if (policies.length > 0)
    return reportPolicy(loss, subject, `${summary}: NetworkPolicy ${shortList(policies)} does not let them in`, [
      endpoint,
    ])
  const filter = 'a firewall in the Pod filters by source'
  const sender = nodeWith(source!, subject.cluster.snapshot.nodes)
  // Neither a route nor a filter lets the first connections of the same source pass.
  if (rejection === undefined && sender !== undefined && tested?.answered.includes(sender))
    return report(loss, subject, `the program of ${pod} hangs: it took the first connections, and then no more`, {
      fix: 'read its log and restart it: ss -lnt in the Pod shows a full queue, with Recv-Q above Send-Q',
    })
  if (rejection !== undefined || tested?.tried.some(({ from, answersPing }) => from === sender && answersPing))
    return report(loss, subject, `${summary}: ${filter}`, { fix: 'run nft list ruleset or iptables-save in the Pod' })
  return report(loss, subject, summary, {
    fix: `run ip route get ${source} in the Pod`,
    candidates: [
      {
        cause: 'the Pod has no route back, or a wrong one, as when a second interface has its default route',
        test: `that fails, or does not lead to ${node}`,
      },
      { cause: filter, test: `it leads to ${node}` },
    ],
  })
}
