/** Problems on the way from an announcing node to clients, found by pings and by ARP or NDP. */
import { shortList } from '../../../../core/words.ts'
import type { Reach } from '../../../../speaker-api/index.ts'
import { announcingNodes, hasLocalPolicy, layer2Nodes, type ServiceSubject } from '../../facts.ts'
import { type Candidate, fail, warn } from '../../finding.ts'
import { lossesOf, standInsOf } from '../../path/losses.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { entries, severity } from './clients.ts'
import { mtuAdvice, sizesOf } from './node.ts'

export const WAY_BACK = defineProblems([
  {
    code: 'gatewayMissing',
    check: 'return-path',
    seen: 'the gateway of an announcing node towards clients answers neither a ping nor ARP or NDP',
    unless: 'the return path leads replies back',
    anchor: GUIDE.traffic,
    isSymptom: true,
    affects: ['node'],
    service: subject =>
      waysBack(subject).flatMap(({ node, to, address, gateway, interface: name, isNextHopMissing }) => {
        if (gateway === undefined || !isNextHopMissing) return []
        const [report, clients] = to === 'client' ? [fail, address] : [warn, 'clients in other networks']
        return report(
          `${node} sends replies for ${clients} to the gateway ${gateway}, which does not answer on ${name}`,
          {
            node,
            fix: `correct the route of ${node}, or see why ${gateway} is not on that link: ip route get ${address}`,
          },
        )
      }),
  },
  {
    code: 'clientNotOnLink',
    check: 'return-path',
    seen: '`--client` is in a subnet of an announcing node, and does not answer its ARP or NDP requests',
    anchor: GUIDE.layer2,
    affects: ['node'],
    isSymptom: true,
    service: subject =>
      waysBack(subject).flatMap(({ node, to, address, gateway, interface: name, isNextHopMissing }) => {
        if (to !== 'client' || gateway !== undefined || !isNextHopMissing) return []
        const summary = `${node} looks for the client ${address} on ${name}, where it does not answer`
        const others = clientReach(subject).filter(other => !other.isNextHopMissing)
        if (
          others.some(other => other.interface !== name || other.gateway !== undefined) ||
          !faces(node, name, subject)
        )
          return fail(summary, {
            node,
            fix:
              `see why ${name} of ${node} has the client's subnet, and correct its address, netmask or route: ` +
              `ip route get ${address}`,
          })
        if (others.length === 0)
          return fail(summary, {
            node,
            fix:
              "see whether the client is on, in the nodes' VLAN and not on an isolated switch port, " +
              "or whether the nodes' netmask is too wide",
          })
        return fail(`${summary}, although ${namesOf(others)} can find it there`, {
          node,
          fix: `look at the switch between ${node} and the client: VLANs, port isolation`,
        })
      }),
  },
  {
    code: 'neighborEntryWrong',
    check: 'return-path',
    seen: 'an announcing node sends replies to a MAC that does not answer for the client or its gateway, or two do',
    anchor: GUIDE.traffic,
    affects: ['bgp-advertise', 'node'],
    service: subject =>
      waysBack(subject).flatMap(({ node, address, gateway, interface: name, nextHopMacs: macs = [] }) => {
        const hop = gateway ?? address
        const who = `${gateway === undefined ? 'the client' : 'its gateway'} ${hop}`
        const report = severity(subject.client)
        if (macs.length > 1)
          return report(`two hosts answer ${node} for ${who}: ${macs.join(' and ')}`, {
            node,
            fix: 'give one of them another address, or turn its proxy ARP off',
          })
        const used = repliesOf(node, subject).find(({ nextHop }) => nextHop?.address === hop)?.nextHop
        if (used?.mac === undefined || macs.length === 0 || macs.includes(used.mac)) return []
        const entry = `its ${used.isPermanent ? 'permanent ' : ''}${hop.includes(':') ? 'neighbor' : 'ARP'} entry`
        return report(`${node} sends replies to the wrong MAC: ${entry} for ${who} has ${used.mac}, not ${macs[0]}`, {
          node,
          fix: `on ${node}, ip neighbor del ${hop} dev ${name}`,
        })
      }),
  },
  {
    code: 'repliesMisrouted',
    check: 'return-path',
    seen: 'an announcing node sends the answers of Pods to a client another way than its own packets',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject =>
      waysBack(subject).flatMap(way => {
        const { node, to, address, gateway = address } = way
        const astray = repliesOf(node, subject).find(({ source, interface: name, nextHop }) => {
          if (source !== address && (to === 'client' || source !== gateway)) return false
          return name !== way.interface || (to === 'client' && (nextHop?.address ?? gateway) !== gateway)
        })
        if (astray === undefined || astray.abort !== undefined) return []
        const via = astray.nextHop === undefined ? '' : ` via ${astray.nextHop.address}`
        const summary =
          `a routing rule on ${node} sends the answers of Pods to ${astray.source} by ${astray.interface}${via}, ` +
          `although its own route is ${routeOf(way)}`
        return severity(subject.client)(summary, { node, fix: `on ${node}, run ip rule and ip route show table all` })
      }),
  },
  {
    code: 'clientFiltered',
    check: 'client',
    seen: 'the reset with which `--client` ends a test connection arrives on the announcing node, and does not go on',
    unless: 'the test packets of other nodes are lost too, or `rp_filter` drops those of the client',
    anchor: GUIDE.traffic,
    yieldsToOthers: true,
    service: subject =>
      entries(subject).flatMap(({ node, clients }) => {
        if (clients.some(({ client, isAccepted }) => client === subject.client && !isAccepted)) return []
        const aborts = repliesOf(node, subject).flatMap(({ abort }) => (abort?.node === node ? abort : []))
        if (subject.client === undefined || aborts.length === 0 || aborts.some(one => one.isForwarded)) return []
        if (lossesOf(subject).some(({ series }) => series.kind === 'node' && series.through === node)) return []
        return fail(
          `a firewall on ${node} drops packets from the client ${subject.client}: they arrive, and do not go on`,
          {
            node,
            fix: `on ${node}, look for a rule against that address: nft list ruleset, iptables-save, tc filter show`,
          },
        )
      }),
  },
  {
    code: 'clientSendsElsewhere',
    check: 'client',
    seen: 'with layer 2, the reset with which `--client` or the gateway ends a test connection arrives on another node',
    anchor: GUIDE.layer2,
    isSymptom: true,
    service: subject =>
      layer2Nodes(subject).flatMap(owner => {
        const { source, address, abort } =
          repliesOf(owner, subject).find(({ abort }) => abort && !announcingNodes(subject).includes(abort.node)) ?? {}
        if (abort === undefined) return []
        const summary = `packets from ${source} to ${address} go to ${abort.node}, although ${owner} announces it`
        // With the policy Cluster every node forwards them.
        return (hasLocalPolicy(subject) ? severity(subject.client) : warn)(summary, {
          fix:
            `remove the old or static ARP entry or route of ${source} or its router: ` +
            `ip neighbor show ${address}, ip route get ${address}`,
        })
      }),
  },
  {
    code: 'largeRepliesLost',
    check: 'large-packets',
    seen: '`--client` answers a short ping of an announcing node and no long one, or the gateway only those of others',
    anchor: GUIDE.traffic,
    service: subject =>
      waysBack(subject).flatMap(({ node, to, address, gateway, loses, passes }) => {
        const others = subject.probes!.answers.flatMap(({ reach = [] }) => reach.filter(one => one.address === address))
        const isOwnFault = others.some(one => one.gatewayAnswersPing && one.loses === undefined)
        if (loses === undefined || (to === 'default' && !isOwnFault) || lossesOf(subject).length > 0) return []
        const host = to === 'client' ? `the client ${address}` : `its gateway ${gateway}`
        const summary = `large packets are lost between ${node} and ${host}: ${sizesOf({ passes, loses })}`
        const harmless = to === 'client' ? '. TCP is not affected if the client has that MTU or its MSS is clamped' : ''
        return severity(subject.client)(summary, { node, fix: mtuAdvice(subject) + harmless })
      }),
  },
  {
    code: 'clientCutOff',
    check: 'return-path',
    seen: '`--client` answers the pings of other nodes, and not those of an announcing node',
    unless: 'the next hop towards it does not answer either',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject =>
      waysBack(subject).flatMap(way => {
        const { node, address, answersPing, isNextHopMissing } = way
        const others = clientReach(subject).filter(other => other.answersPing)
        if (answersPing !== false || isNextHopMissing || others[0] === undefined) return []
        const isServed = repliesOf(node, subject).some(({ abort }) => abort?.isForwarded)
        if (isServed || lossesOf(subject).length > 0) return []
        if (others.every(other => routeOf(other) !== routeOf(way)))
          return fail(`${node} sends answers for the client ${address} the wrong way: ${routeOf(way)}`, {
            node,
            fix:
              `correct the route or rule that ip route get ${address} and ip rule show on ${node}: ` +
              `${others[0].node} reaches the client ${routeOf(others[0])}`,
          })
        const summary = `the client ${address} answers pings of ${namesOf(others)}, but not of ${node}, which announces`
        const candidates: Candidate[] = [
          { cause: `a firewall on ${node} bans the client`, test: "the client's packets arrive" },
          { cause: `a switch, a router or the client itself drops packets of ${node}`, test: 'they do not' },
        ]
        return fail(summary, { node, fix: `on ${node}, run tcpdump -n -i any host ${address}`, candidates })
      }),
  },
])

interface NodeReach extends Reach {
  readonly node: string
}

/** With the return path, replies do not follow the routes that the probe has tested. */
function waysBack(subject: ServiceSubject): NodeReach[] {
  return entries(subject)
    .filter(({ hasReturnPath }) => !hasReturnPath)
    .flatMap(({ node, reach = [] }) => reach.filter(({ to }) => to !== 'router').map(one => ({ ...one, node })))
}

/** How the answers to packets in the name of the client or the gateway have left the node. */
function repliesOf(node: string, subject: ServiceSubject) {
  return standInsOf(subject)
    .filter(({ through }) => through === node)
    .flatMap(({ source, address, port, protocol, fates }) =>
      fates.map(fate => ({ ...fate, source, address, port, protocol })),
    )
    .filter(({ end, to }) => end === 'passed' && to !== undefined)
}

/** The resets with which the client or the gateway has ended test connections. */
export function resetsOf(subject: ServiceSubject) {
  return announcingNodes(subject)
    .flatMap(node => repliesOf(node, subject))
    .flatMap(({ address, abort }) => (abort === undefined ? [] : { address, ...abort }))
}

/** A TCP port of which test connections were answered to `--client`, and no reset of it came back. */
export function portWithoutReset(subject: ServiceSubject) {
  const replies = announcingNodes(subject)
    .flatMap(node => repliesOf(node, subject))
    .filter(({ source, protocol }) => source === subject.client && protocol === 'TCP')
  return replies.find(({ port }) => !replies.some(other => other.port === port && other.abort !== undefined))
}

function clientReach({ probes }: ServiceSubject): NodeReach[] {
  return (probes?.answers ?? []).flatMap(({ node, reach = [] }) =>
    reach.filter(({ to }) => to === 'client').map(one => ({ ...one, node })),
  )
}

/** Whether requests for the Service arrive on the interface. */
function faces(node: string, name: string, subject: ServiceSubject): boolean {
  return entries(subject).some(answer => answer.node === node && answer.interfaces.some(one => one.name === name))
}

function routeOf({ gateway, interface: name }: Reach): string {
  return gateway === undefined ? `on ${name}` : `via ${gateway} on ${name}`
}

function namesOf(all: readonly NodeReach[]): string {
  return shortList(all.map(({ node }) => node))
}
