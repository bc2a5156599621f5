/** Test packets have left a node, and did not arrive on the next one. */
import { shortList } from '../../../../core/text/words.ts'
import type { ServiceSubject } from '../../facts.ts'
import { isOnLink, isSporadic } from '../../path/locate.ts'
import { type Description, endpointAt, flowOf, lossProblem, sendersOf, share } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { aboutSizes } from '../../path/mtu.ts'
import { protocolOf } from '../../path/neighbor-answers.ts'
import { isTunnel, misdirected, TUNNEL_ADVICE } from '../../path/pod-network.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const LOST_IN_NETWORK = defineProblems([
  lossProblem({
    code: 'packetLoss',
    check: 'client-path',
    seen: 'of test packets that take the same path between two nodes, some arrive and some do not',
    affects: ['installation', 'membership', 'bgp-advertise'],
    matches: isSporadic,
    describe: loss => ({
      statement:
        `${loss.end === 'network' ? `the network ${between(loss)}` : `${loss.through} or its link`} ` +
        `loses ${share(loss)} ${flowOf(loss)}, or their replies`,
      node: undefined,
      fix:
        'look at the link: ip -s link, and cable and switch port for errors, congestion or a rate limit; ' +
        'and for two hosts with one MAC',
    }),
  }),
  lossProblem({
    code: 'networkDrops',
    check: 'client-path',
    seen: 'test packets leave one node, and do not arrive on the next',
    matches: loss => loss.test === 'trace' && loss.end === 'network' && !isSporadic(loss),
    describe: (loss, subject) => misdirected(loss, subject) ?? onTheWire(loss, subject),
  }),
  lossProblem({
    code: 'nextHopSilent',
    check: 'client-path',
    seen: 'a node that announces by BGP answers no ARP or NDP request of other nodes for its own address',
    anchor: GUIDE.bgp,
    matches: ({ test, address }) => test === 'arp' && address === undefined,
    describe: loss => ({
      statement:
        `${loss.node} does not answer ${protocolOf(loss.via!)} requests of ${sendersOf(loss)} ` +
        `for ${loss.via}, the next hop of its route`,
      fix: `look at arp_ignore and ARP filters on ${loss.node}, and at the VLAN and isolation of its switch port`,
    }),
  }),
  lossProblem({
    code: 'largePacketsLost',
    check: 'large-packets',
    seen: "a short packet like a client's is answered, and one of the full MTU is not",
    unless: 'ICMP says that it is too big',
    matches: ({ test, missed }) => test === 'syn' && missed === 'fullSize',
    describe: (loss, subject) => ({
      statement: `large packets to ${loss.address} are lost between ${loss.from} and ${loss.through}`,
      ...aboutSizes(loss, subject),
    }),
  }),
])

/** A node that is part of every broken path is where to look. */
function between({ all }: Loss): string {
  const pairs = all.flatMap(({ node, next }) => (node && next ? [[node, next]] : []))
  const common = pairs[0]!.find(node => pairs.every(pair => pair.includes(node)))
  const others = [...new Set(pairs.flat())].filter(node => node !== common).sort()
  return common === undefined ? 'between the nodes' : `between ${common} and ${shortList(others)}`
}

function onTheWire(loss: Loss, subject: ServiceSubject): Description {
  const { all, node, nodes, rejection, interface: by, isAnswer, address, to } = loss
  const nexts = shortList([...new Set(all.map(({ next }) => next!))].sort())
  const drops = `the network ${rejection === undefined ? 'drops' : 'rejects'}`
  const isMutual = all.some(({ next }) => nodes.includes(next!))
  const [sender, receiver] = isMutual ? ['one node', 'the next'] : [shortList(nodes), nexts]
  const seen = `leave ${sender} by ${by}, and do not arrive on ${receiver}`
  if (isOnLink(loss))
    return {
      statement: isAnswer ? `${drops} replies from ${address}` : `${drops} packets ${flowOf(loss)}`,
      cause: `they ${seen}`,
      fix:
        `look at the switch or hypervisor port of ${isAnswer ? shortList(nodes) : nexts} ` +
        'for an access list, a security group or protection against spoofing',
    }
  const what = `${isAnswer ? 'replies of' : 'packets for'} ${endpointAt(to?.address, subject).name}`
  if (isTunnel(by, node, subject))
    return {
      statement: `the tunnel ${by} carries no packets ${between(loss)}`,
      cause: `${what} enter it, and do not arrive`,
      fix: TUNNEL_ADVICE,
    }
  return {
    statement: `the Pod network is broken ${between(loss)}`,
    cause: `${what} ${seen}`,
    fix: "let the switch, hypervisor or cloud pass packets with Pods' addresses: source/destination check, ACL",
  }
}
