/** Problems of ARP and NDP: other nodes have asked who has the address. */
import type { PodResource } from '../../api/index.ts'
import { groupBy } from '../../core/sets.ts'
import { shortList } from '../../core/words.ts'
import type { NeighborAnswer } from '../../speaker-api/index.ts'
import { LINK_ADVICE } from './advice.ts'
import { type Details, fail, pass, skipped, unknown, warn } from './check.ts'
import { entries } from './clients.ts'
import { layer2Nodes, noAnnouncer, notProbed, type ServiceSubject } from './facts.ts'
import { hasPrefixOfLink } from './link-prefix.ts'
import { GUIDE, type Rows } from './row.ts'
import { speakerOn } from './speakers.ts'

const AVOID = 'take it out of the IPAddressPool, or set avoidBuggyIPs: true there, and delete it from the Service'

export const LAYER2: Rows = [
  {
    code: 'noCarrier',
    check: 'interface',
    seen: 'the interface of the announcing node has no carrier',
    anchor: GUIDE.layer2,
    explains: ['arpUnanswered', 'arpRequestsLost', 'arpRepliesLost', 'nodesCannotReachPods', 'endpointUnreachable'],
    service: subject =>
      ownInterfaces(subject)
        .filter(({ carrier }) => !carrier)
        .map(({ node, name }) =>
          fail(`interface ${name} of ${node}, which announces the address, has no carrier`, { node, fix: LINK_ADVICE }),
        ),
  },
  {
    code: 'wirelessInterface',
    check: 'interface',
    seen: 'the interface of the announcing node is wireless, and not promiscuous',
    anchor: GUIDE.layer2,
    explains: ['arpUnanswered', 'arpRequestsLost'],
    service: subject =>
      ownInterfaces(subject)
        .filter(({ carrier, dropsBroadcasts }) => carrier && dropsBroadcasts)
        .map(({ node, name }) =>
          warn(`interface ${name} of ${node} is wireless and may miss ARP requests, which are broadcasts`, {
            node,
            fix: `ip link set ${name} promisc on`,
          }),
        ),
  },
  {
    code: 'noRawSockets',
    check: 'interface',
    seen: "the container of the announcing node's speaker lacks the capability `NET_RAW`",
    anchor: GUIDE.running,
    explains: ['arpUnanswered', 'arpRequestsLost', 'arpRepliesLost'],
    service: subject =>
      layer2Nodes(subject)
        .filter(node => lacksNetRaw(speakerOn(node, subject.cluster)))
        .map(node =>
          fail(`the speaker on ${node} cannot answer ARP or NDP: its container lacks the capability NET_RAW`, {
            node,
            fix: "add NET_RAW to securityContext.capabilities.add of the container speaker in the speakers' DaemonSet",
          }),
        ),
  },
  {
    code: 'interfaceExcluded',
    check: 'interface',
    seen: "`excludel2.yaml` excludes the announcing node's interface in the network of the address",
    anchor: GUIDE.layer2,
    explains: ['arpUnanswered', 'arpRequestsLost', 'arpRepliesLost'],
    service: subject =>
      entries(subject).flatMap(({ node, interfaces }) => {
        if (!layer2Nodes(subject).includes(node) || interfaces.length === 0) return []
        if (!interfaces.every(({ isExcluded }) => isExcluded)) return []
        const { name } = interfaces[0]!
        return fail(`${node} does not answer on ${name}, which is excluded from layer 2`, {
          node,
          fix:
            `remove the pattern that matches ${name} from announcedInterfacesToExclude ` +
            'in the ConfigMap metallb-excludel2, and restart the speakers',
        })
      }),
  },
  {
    code: 'mtusDiffer',
    check: 'mtu',
    seen: "the nodes' interfaces in the network of the address have different MTUs",
    anchor: GUIDE.traffic,
    service(subject) {
      const sizes = layer2Nodes(subject).length > 0 && differingMtus(subject)
      if (!sizes) return undefined
      return warn(`interfaces of one network differ in their MTU: ${sizes}`, { fix: 'give them the same MTU' })
    },
  },
  {
    code: 'addressConflict',
    check: 'duplicate',
    seen: 'a host answers for the address although it does not announce it',
    anchor: GUIDE.layer2,
    explains: ['firewallOnNode', 'kubeProxyNotForwarding'],
    service: subject =>
      askedIn(subject).flatMap(({ ip, others }) => {
        if (others.size === 0) return []
        const names = [...others].map(([mac, node = 'a host outside the cluster']) => `${node} (${mac})`)
        const answer = `${names.join(' and ')} ${names.length === 1 ? 'answers' : 'answer'}`
        const node = [...others.values()].find(node => node !== undefined)
        return fail(`${answer} for ${ip}, which ${layer2Nodes(subject).join(', ')} announces`, {
          reason: 'addressConflict',
          ...(node === undefined
            ? { fix: 'give the other host another address, or take this one out of the IPAddressPool' }
            : answeringNode(node, ip)),
        })
      }),
  },
  {
    code: 'reservedAddress',
    check: 'reserved',
    seen: "the address is the first or the last of the nodes' subnet",
    anchor: GUIDE.layer2,
    explains: ['firewallOnNode', 'kubeProxyNotForwarding'],
    service: subject =>
      askedIn(subject).flatMap(({ ip, others, reserved }) => {
        if (reserved === undefined || others.size > 0) return []
        if (reserved === 'broadcast')
          return fail(`${ip} is the broadcast address of the nodes' subnet: no client opens a connection to it`, {
            fix: AVOID,
          })
        // Linux connects to the first address of a subnet since version 5.14, other systems may not.
        return warn(`${ip} is the first address of the nodes' subnet, to which some clients open no connection`, {
          fix: AVOID,
        })
      }),
  },
  {
    code: 'addressOffLink',
    check: 'on-link',
    seen: 'the address is in no subnet of the nodes',
    anchor: GUIDE.layer2,
    service: subject =>
      undisputed(subject)
        .filter(({ ip, isOnLink }) => !isOnLink && !hasPrefixOfLink(subject, ip))
        .map(({ ip }) =>
          unknown(
            `${ip} is not in a subnet of the nodes: ` +
              `clients reach it by layer 2 only if their router treats it as part of this network`,
            { fix: "use addresses of the nodes' subnet, or announce them by BGP" },
          ),
        ),
  },
  {
    code: 'arpRepliesLost',
    check: 'answers',
    seen: 'a request gets no answer, although the announcing node counts it',
    anchor: GUIDE.layer2,
    service: subject =>
      unanswered(subject)
        .filter(({ arrived }) => arrived)
        .map(({ summary, nodes }) =>
          fail(`${summary}: the requests arrive, and the replies are lost`, {
            nodes,
            fix: 'look for protection against MAC or ARP spoofing in the hypervisor, cloud or switch',
          }),
        ),
  },
  {
    code: 'arpRequestsLost',
    check: 'answers',
    seen: 'a request gets no answer, and the announcing node does not count it',
    anchor: GUIDE.layer2,
    service: subject =>
      unanswered(subject)
        .filter(({ arrived }) => arrived === 0)
        .map(({ summary, protocol, nodes }) =>
          fail(`${summary}: no ${protocol} request arrives`, { nodes, fix: filterAdvice(protocol) }),
        ),
  },
  {
    code: 'arpUnanswered',
    check: 'answers',
    seen: 'a request gets no answer, and it is not known whether it arrives',
    anchor: GUIDE.layer2,
    service: subject =>
      unanswered(subject)
        .filter(({ arrived }) => arrived === undefined)
        .map(({ summary, protocol, nodes }) => {
          const capture = `tcpdump -n -i any ${protocol === 'ARP' ? 'arp' : 'icmp6'} on ${nodes.join(', ')}`
          const candidates = [
            { cause: 'the requests are lost', test: `${capture} shows none` },
            { cause: 'protection against spoofing drops the replies', test: `${capture} shows both` },
          ]
          return fail(summary, { nodes, fix: filterAdvice(protocol), candidates })
        }),
  },
  {
    code: 'wrongInterface',
    check: 'answers',
    seen: "the L2Advertisement names interfaces, and the address's subnet is on another one",
    anchor: GUIDE.layer2,
    explains: ['arpUnanswered', 'arpRequestsLost', 'arpRepliesLost'],
    service: subject =>
      subject.answers.views.flatMap(({ node, verdict }) => {
        if (!verdict?.layer2.announces || verdict.layer2.interfaces === 'all') return []
        const { interfaces } = verdict.layer2
        const own = subject.probes?.answers.find(answer => answer.node === node)?.neighbors ?? []
        const near = own.filter(({ onLink }) => onLink).map(one => one.interface)
        if (near.length === 0 || near.some(name => interfaces.includes(name))) return []
        const summary = `${node} announces the address on ${interfaces.join(', ')}, but its subnet is on ${near[0]}`
        return warn(summary, { node, fix: `add ${near[0]} to spec.interfaces of the L2Advertisement` })
      }),
  },
  {
    check: 'answered',
    service: subject => answered(subject).map(found => ({ ...found, check: 'answers' })),
  },
]

/** What is to be said about the addresses that have none of the problems above. */
function answered(subject: ServiceSubject) {
  const owners = layer2Nodes(subject)
  if (owners.length === 0) return [noAnnouncer(subject, ' by layer 2')]
  if (!subject.probes?.answers.length) return [notProbed(subject)]
  if (askedIn(subject).length === 0) return [notAskedFor('the address')]
  return undisputed(subject).flatMap(({ ip, requests }) => {
    if (requests[0] === undefined) return notAskedFor(ip)
    if (requests.some(({ answers }) => answers.length === 0)) return []
    return pass(
      `${protocolOf(ip)} requests for ${ip} are answered by ${owners.join(', ')} (${requests[0].answers[0]!.mac})`,
    )
  })
}

function notAskedFor(what: string) {
  return skipped(`no other node could ask who has ${what}: try arping from a client on the same network`, {
    isUntested: true,
  })
}

/** Most runtimes give it by default. */
function lacksNetRaw(pod: PodResource | undefined): boolean {
  const context = pod?.spec?.containers?.find(({ name }) => name === 'speaker')?.securityContext
  const covers = (names: readonly string[] = []) => names.some(name => /^(CAP_)?(ALL|NET_RAW)$/i.test(name))
  return !context?.privileged && covers(context?.capabilities?.drop) && !covers(context?.capabilities?.add)
}

function ownInterfaces(subject: ServiceSubject) {
  const owners = layer2Nodes(subject)
  return (subject.probes?.answers ?? [])
    .filter(({ node }) => owners.includes(node))
    .flatMap(({ node, interfaces }) => interfaces.map(one => ({ ...one, node })))
}

/** A node with a larger MTU sends packets that the others drop: small requests work, and large answers stop. */
export function differingMtus({ probes }: ServiceSubject): string | undefined {
  const onLink = (probes?.answers ?? []).flatMap(({ node, neighbors, interfaces }) => {
    const on = neighbors.find(({ onLink }) => onLink)?.interface
    const mtu = interfaces.find(({ name }) => name === on)?.mtu
    return mtu === undefined ? [] : { mtu, name: `${on} of ${node}` }
  })
  const sizes = [...groupBy(onLink, ({ mtu }) => mtu)].map(
    ([mtu, group]) => `${mtu} on ${group.map(({ name }) => name).join(', ')}`,
  )
  return sizes.length < 2 ? undefined : sizes.join('; ')
}

/** What the nodes found when they asked for one address. */
interface Asked {
  readonly ip: string
  /** Those of nodes that do not announce it. */
  readonly requests: readonly (NeighborAnswer & { readonly node: string })[]
  /** The MACs that answered and are not an announcing node's, with their node if they have one. */
  readonly others: ReadonlyMap<string, string | undefined>
  readonly reserved: NeighborAnswer['reserved']
  readonly isOnLink: boolean
}

function askedIn(subject: ServiceSubject): Asked[] {
  const owners = layer2Nodes(subject)
  const { answers = [] } = subject.probes ?? {}
  if (owners.length === 0) return []
  const holderOf = (mac: string) => answers.find(({ interfaces }) => interfaces.some(one => one.mac === mac))?.node
  const asked = answers.flatMap(({ node, neighbors }) => neighbors.map(found => ({ ...found, node })))
  return [...groupBy(asked, ({ ip }) => ip)].map(([ip, all]) => {
    const hosts = all.flatMap(one => one.answers).map(({ mac, node = holderOf(mac) }) => [mac, node] as const)
    return {
      ip,
      requests: all.filter(({ node }) => !owners.includes(node)),
      others: new Map(hosts.filter(([, node = '']) => !owners.includes(node))),
      reserved: all.find(({ reserved }) => reserved)?.reserved,
      isOnLink: all.some(({ onLink }) => onLink),
    }
  })
}

function undisputed(subject: ServiceSubject): Asked[] {
  return askedIn(subject).filter(({ others, reserved }) => others.size === 0 && reserved === undefined)
}

function unanswered(subject: ServiceSubject) {
  const nodes = layer2Nodes(subject)
  return undisputed(subject).flatMap(({ ip, requests }) => {
    const askers = requests.filter(({ answers }) => answers.length === 0).map(({ node }) => node)
    if (askers.length === 0) return []
    const protocol = protocolOf(ip)
    const summary =
      `${shortList(nodes)} should answer ${protocol} requests for ${ip}, ` + `but ${shortList(askers)} got no answer`
    return { summary, protocol, nodes, arrived: subject.probes?.arrived?.[ip] }
  })
}

function protocolOf(ip: string): 'ARP' | 'NDP' {
  return ip.includes(':') ? 'NDP' : 'ARP'
}

function filterAdvice(protocol: string): string {
  const multicast = protocol === 'NDP' ? 'MLD snooping that drops its multicast, ' : ''
  return (
    `look for what filters ${protocol} between the nodes: ` +
    `${multicast}VLANs, port isolation, firewall rules, a link that is down`
  )
}

function answeringNode(node: string, ip: string): Details {
  const show = `ip address show to ${ip} on ${node}`
  return {
    fix: `look for what else answers on ${node}`,
    candidates: [
      { cause: 'kube-proxy runs in IPVS mode without strictARP', test: `${show} names kube-ipvs0` },
      { cause: 'the address is on an interface', test: `${show} names another interface` },
      { cause: 'proxy_arp or the CNI answers', test: `${show} prints nothing` },
    ],
  }
}
