/** Problems on the return path from an announcing node to clients, found by pings and by ARP or NDP. */
import { shortList } from '../../../../core/text/words.ts'
import { announcingNodes, hasLocalPolicy, layer2Nodes, type ServiceSubject } from '../../facts.ts'
import { fail, warn } from '../../finding.ts'
import { severityOn, spoofedReplies } from '../../path/clients.ts'
import { entries, type NodeReach, reachOfAll, returnRoutes, routeText } from '../../path/entry-nodes.ts'
import { lossProblem } from '../../path/losses.ts'
import { aboutSizes } from '../../path/mtu.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const RETURN_ROUTES = defineProblems([
  {
    code: 'gatewayMissing',
    check: 'return-path',
    seen: 'the gateway of an announcing node towards clients answers neither a ping nor ARP or NDP',
    unless: 'the return path leads replies back',
    breaks: { first: 'replySent', last: 'clientReply', isExternal: true },
    service: subject =>
      returnRoutes(subject).flatMap(({ node, to, address, gateway, interface: name, isNextHopMissing }) => {
        if (gateway === undefined || !isNextHopMissing) return []
        const [clients, route] =
          to === 'client' ? [address, `get ${address}`] : ['clients in other networks', 'show default']
        return severityOn(node, subject)(
          `${node} sends replies for ${clients} to the gateway ${gateway}, which does not answer on ${name}`,
          {
            node,
            fix: `correct the route of ${node}, or see why ${gateway} is not on that link: ip route ${route}`,
          },
        )
      }),
  },
  {
    code: 'clientNotOnLink',
    check: 'return-path',
    seen: '`--client` is in a subnet of an announcing node, and does not answer its ARP or NDP requests',
    anchor: GUIDE.layer2,
    breaks: { first: 'replySent', last: 'clientReply', isExternal: true },
    service: subject =>
      returnRoutes(subject).flatMap(({ node, to, address, gateway, interface: name, isNextHopMissing }) => {
        if (to !== 'client' || gateway !== undefined || !isNextHopMissing) return []
        const summary = `${node} looks for the client ${address} on ${name}, where it does not answer`
        const others = reachOfAll(subject).filter(other => !other.isNextHopMissing)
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
        // Requests arrive by this link too.
        const breaks = { first: 'arpRequest', last: 'clientReply', isExternal: true } as const
        if (others.length === 0)
          return fail(summary, {
            breaks,
            node,
            fix:
              "see whether the client is on, in the nodes' VLAN and not on an isolated switch port, " +
              "or whether the nodes' netmask is too wide",
          })
        return fail(`${summary}, although ${namesOf(others)} can find it there`, {
          breaks,
          node,
          fix: `look at the switch between ${node} and the client: VLANs, port isolation`,
        })
      }),
  },
  {
    code: 'neighborEntryWrong',
    check: 'return-path',
    seen: 'an announcing node sends replies to a MAC that does not answer for the client or its gateway, or two do',
    breaks: { first: 'replySent', last: 'clientReply', isExternal: true },
    affects: ['bgp-advertise'],
    service: subject =>
      returnRoutes(subject).flatMap(({ node, address, gateway, interface: name, nextHopMacs: macs = [] }) => {
        const hop = gateway ?? address
        const who = `${gateway === undefined ? 'the client' : 'its gateway'} ${hop}`
        const report = severityOn(node, subject)
        if (macs.length > 1)
          return report(`two hosts answer ${node} for ${who} (${macs.join(' and ')})`, {
            node,
            fix: 'give one of them another address, or turn its proxy ARP off',
          })
        const used = spoofedReplies(subject).find(
          ({ through, nextHop }) => through === node && nextHop?.address === hop,
        )?.nextHop
        if (used?.mac === undefined || macs.length === 0 || macs.includes(used.mac)) return []
        const entry = `its ${used.isPermanent ? 'permanent ' : ''}${hop.includes(':') ? 'neighbor' : 'ARP'} entry`
        return report(`${node} sends replies to the wrong MAC`, {
          cause: `${entry} for ${who} has ${used.mac}, not ${macs[0]}`,
          node,
          fix: `on ${node}, ip neighbor del ${hop} dev ${name}`,
        })
      }),
  },
  {
    code: 'repliesMisrouted',
    check: 'return-path',
    seen: 'an announcing node sends the replies of Pods to a client by another route than its own packets',
    breaks: { first: 'replySent', last: 'clientReply', isExternal: true },
    service: subject =>
      returnRoutes(subject).flatMap(route => {
        const { node, to, address, gateway = address } = route
        const astray = spoofedReplies(subject).find(({ from, through, interface: name, nextHop }) => {
          if (through !== node || from !== (to === 'client' ? address : gateway)) return false
          return name !== route.interface || (to === 'client' && (nextHop?.address ?? gateway) !== gateway)
        })
        if (astray === undefined || astray.abort !== undefined) return []
        const via = astray.nextHop === undefined ? '' : ` via ${astray.nextHop.address}`
        const summary =
          `a routing rule on ${node} sends the replies of Pods to ${astray.from} by ${astray.interface}${via}, ` +
          `although its own route is ${routeText(route)}`
        return severityOn(node, subject)(summary, { node, fix: `on ${node}, run ip rule and ip route show table all` })
      }),
  },
  {
    code: 'clientSendsElsewhere',
    check: 'client',
    seen: 'with layer 2, the reset with which `--client` or the gateway ends a test connection arrives on another node',
    anchor: GUIDE.layer2,
    breaks: { first: 'node', last: 'node', isExternal: true },
    isSymptom: true,
    service: subject =>
      layer2Nodes(subject).flatMap(owner => {
        const astray = spoofedReplies(subject).find(
          ({ through, abort }) => through === owner && abort && !announcingNodes(subject).includes(abort.node),
        )
        const { from: source, address, abort } = astray ?? {}
        if (abort === undefined) return []
        const summary = `packets from ${source} to ${address} go to ${abort.node}, although ${owner} announces it`
        // With the policy Cluster every node forwards them.
        return (hasLocalPolicy(subject) ? severityOn(owner, subject) : warn)(summary, {
          fix:
            `remove the old or static ARP entry or route of ${source} or its router: ` +
            `ip neighbor show ${address}, ip route get ${address}`,
        })
      }),
  },
  lossProblem({
    code: 'largeRepliesLost',
    check: 'large-packets',
    seen: '`--client` answers a short ping of an announcing node and no long one, or the gateway only those of others',
    unless: 'ICMP says that it is too big',
    matches: ({ test, missed }) => test === 'ping' && missed === 'fullSize',
    describe: (loss, subject) => ({
      statement: `large packets are lost between ${loss.node} and ${loss.sender} ${loss.from}`,
      ...aboutSizes(loss, subject),
      evidence: ['TCP is not affected if the client has that MTU, or its MSS is clamped'],
    }),
  }),
  lossProblem({
    code: 'clientCutOff',
    check: 'return-path',
    seen: '`--client` answers the pings of other nodes, and not those of an announcing node',
    matches: ({ test, missed }) => test === 'ping' && missed === 'clientReply',
    describe({ node, from }, subject) {
      const own = routeText(reachOfAll(subject).find(one => one.node === node)!)
      const others = reachOfAll(subject).filter(({ answersPing }) => answersPing)
      if (others.every(other => routeText(other) !== own))
        return {
          statement: `the route of ${node} to client ${from} is wrong`,
          cause: `it sends replies ${own}, and ${others[0]!.node} reaches the client ${routeText(others[0]!)}`,
          fix: `on ${node}, correct the route or rule that ip route get ${from} and ip rule show`,
        }
      return {
        statement: `client ${from} answers pings of ${namesOf(others)}, but not of ${node}, which announces`,
        fix: `on ${node}, run tcpdump -n -i any host ${from}`,
        candidates: [
          { cause: `a firewall on ${node} bans the client`, test: "the client's packets arrive" },
          { cause: `a switch, a router or the client itself drops packets of ${node}`, test: 'they do not' },
        ],
      }
    },
  }),
])

/** Whether requests for the Service arrive on the interface. */
function faces(node: string, name: string, subject: ServiceSubject): boolean {
  return entries(subject).some(answer => answer.node === node && answer.interfaces.some(one => one.name === name))
}

function namesOf(all: readonly NodeReach[]): string {
  return shortList(all.map(({ node }) => node))
}
