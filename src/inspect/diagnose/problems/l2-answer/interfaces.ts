/** Problems of the interfaces on which a node should answer ARP and NDP. */
import { groupBy } from '../../../../core/collections/group-by.ts'
import { shortList } from '../../../../core/text/words.ts'
import { advertisementOf, poolOf } from '../../causes/advertisements.ts'
import { LINK_ADVICE } from '../../causes/advice.ts'
import {
  addressesOf,
  announcingNodes,
  endpointNodes,
  isInRange,
  lacksNetRaw,
  layer2Nodes,
  type ServiceSubject,
  speakerOn,
} from '../../facts.ts'
import { fail, warn } from '../../finding.ts'
import { entries, interfacesOnLink } from '../../path/entry-nodes.ts'
import { differingMtus } from '../../path/mtu.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const INTERFACES = defineProblems([
  {
    code: 'noCarrier',
    check: 'interface',
    seen: 'the interface of the announcing node has no carrier',
    breaks: { first: 'arpRequest', last: 'clientReply' },
    isSymptom: true,
    service: subject =>
      ownInterfaces(subject)
        .filter(({ carrier }) => !carrier)
        .map(({ node, name }) =>
          fail(`interface ${name} of ${node}, which announces the address, has no carrier`, { node, fix: LINK_ADVICE }),
        ),
  },
  {
    code: 'ipv6TurnedOff',
    check: 'interface',
    seen: 'the Service has an IPv6 address, and `disable_ipv6` is set on the interface of a node that it needs',
    breaks: { first: 'arpRequest', last: 'clientReply' },
    service(subject) {
      const announcing = announcingNodes(subject)
      const needed = [...announcing, ...endpointNodes(subject)]
      const off = (subject.probes?.answers ?? []).filter(
        ({ node, withoutIpv6 }) => withoutIpv6 && needed.includes(node),
      )
      if (off[0] === undefined) return undefined
      const [name, nodes] = [off[0].withoutIpv6!, off.map(({ node }) => node)]
      const report = nodes.some(node => announcing.includes(node)) ? fail : warn
      return report(`IPv6 is disabled on ${name} of ${shortList(nodes)}, and the Service has an IPv6 address`, {
        fix: `sysctl -w net.ipv6.conf.${name.replaceAll('.', '/')}.disable_ipv6=0, and give ${name} its IPv6 address`,
      })
    },
  },
  {
    code: 'noLinkLocalAddress',
    check: 'interface',
    seen: 'the interface of the announcing node has no link-local address, and the Service an IPv6 address',
    breaks: { first: 'arpRequest', last: 'clientReply' },
    service: subject =>
      ownInterfaces(subject)
        .filter(({ lacksLinkLocal, carrier }) => lacksLinkLocal && carrier)
        .map(({ node, name }) =>
          warn(`the speaker on ${node} cannot answer NDP on ${name}`, {
            cause: 'the interface has no link-local address',
            node,
            fix: `let ${name} of ${node} have an address in fe80::/64: addr_gen_mode, or link-local in netplan`,
          }),
        ),
  },
  {
    code: 'nodesShareMac',
    check: 'duplicate',
    seen: 'two nodes have the same MAC in the network of the address',
    breaks: { first: 'arpRequest', last: 'clientReply' },
    affects: ['installation', 'membership'],
    service: subject =>
      [...groupBy(interfacesOnLink(subject), ({ mac }) => mac)].flatMap(([mac, links]) => {
        if (mac === undefined || links.length < 2) return []
        const nodes = links.map(({ node }) => node)
        const report = nodes.some(node => announcingNodes(subject).includes(node)) ? fail : warn
        return report(`the nodes ${shortList(nodes)} have the same MAC ${mac}`, {
          impact: "each gets some of the others' frames",
          fix: 'give each its own MAC; that of a bridge or bond may come from a cloned /etc/machine-id',
        })
      }),
  },
  {
    code: 'nodeAddressTaken',
    check: 'duplicate',
    seen: 'a second host answers ARP or NDP for the address of a node that announces the Service or has an endpoint',
    breaks: { first: 'node', last: 'clientReply' },
    affects: ['installation', 'membership', 'bgp-advertise'],
    service: subject =>
      (subject.probes?.duplicates ?? [])
        .filter(({ node }) => [...announcingNodes(subject), ...endpointNodes(subject)].includes(node))
        .map(({ node, address, mac }) =>
          fail(`another host (${mac}) answers for ${address}, the address of ${node}, and gets some of its packets`, {
            fix: 'give that host another address, or turn its proxy ARP off',
          }),
        ),
  },
  {
    code: 'addressInPodRange',
    check: 'on-link',
    seen: 'an address that is announced by layer 2 is in the Pod range of a node',
    breaks: { first: 'router', last: 'link' },
    service: subject =>
      (layer2Nodes(subject).length > 0 ? addressesOf(subject) : []).flatMap(ip => {
        const node = subject.cluster.snapshot.nodes?.find(({ spec }) => isInRange(ip, spec?.podCIDRs ?? []))
        if (node === undefined) return []
        // Some CNIs do not use the Pod ranges of Nodes.
        return warn(`${ip} is in the Pod network of ${node.metadata.name}, and not in the subnet of the nodes`, {
          fix: `give ${poolOf(subject)} unused addresses of the nodes' subnet`,
        })
      }),
  },
  {
    code: 'ownerInOtherNetwork',
    check: 'interface',
    seen: 'other nodes have an interface in the subnet of the address, and the announcing node has none',
    breaks: { first: 'arpRequest', last: 'clientReply' },
    isSymptom: true,
    service(subject) {
      const { answers = [] } = subject.probes ?? {}
      const near = answers.filter(({ neighbors }) => neighbors.some(({ onLink }) => onLink)).map(({ node }) => node)
      const isUnanswered = answers.some(({ neighbors }) => neighbors.some(one => one.onLink && !one.answers[0]))
      return answers
        .filter(({ node }) => isUnanswered && layer2Nodes(subject).includes(node) && !near.includes(node))
        .map(({ node }) =>
          warn(`${node} announces the address, but has no interface in its subnet, unlike ${shortList(near)}`, {
            nodes: [node],
            fix:
              `let spec.nodeSelectors of ${advertisementOf('L2Advertisement', subject)} select only such nodes, ` +
              `or connect ${node} to that network`,
          }),
        )
    },
  },
  {
    code: 'arpTurnedOff',
    check: 'interface',
    seen: 'the interface of the announcing node has the flag NOARP',
    breaks: { first: 'arpRequest', last: 'clientReply' },
    affects: ['membership'],
    service: subject =>
      entries(subject).flatMap(({ node, interfaces }) => {
        const [first] = interfaces
        if (!layer2Nodes(subject).includes(node) || !first || !interfaces.every(({ noArp }) => noArp)) return []
        return fail(`ARP and NDP are turned off on ${first.name} of ${node}, which announces the address`, {
          fix: `on ${node}, ip link set ${first.name} arp on`,
        })
      }),
  },
  {
    code: 'wirelessInterface',
    check: 'interface',
    seen: 'the interface of the announcing node is wireless, and not promiscuous',
    breaks: { first: 'arpRequest', last: 'arpRequest' },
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
    breaks: { first: 'arpRequest', last: 'link' },
    service: subject =>
      layer2Nodes(subject)
        .filter(node => lacksNetRaw(speakerOn(node, subject.cluster)))
        .map(node =>
          fail(`the speaker on ${node} cannot answer ARP or NDP`, {
            cause: 'its container lacks the capability NET_RAW',
            node,
            fix: "add NET_RAW to securityContext.capabilities.add of the container speaker in the speakers' DaemonSet",
          }),
        ),
  },
  {
    code: 'interfaceExcluded',
    check: 'interface',
    seen: "`excludel2.yaml` excludes the announcing node's interface in the network of the address",
    breaks: { first: 'arpRequest', last: 'link' },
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
])

function ownInterfaces(subject: ServiceSubject) {
  const owners = layer2Nodes(subject)
  return (subject.probes?.answers ?? [])
    .filter(({ node }) => owners.includes(node))
    .flatMap(({ node, interfaces }) => interfaces.map(one => ({ ...one, node })))
}
