/** Whether the announcing node answers ARP and NDP requests, and nobody else does. Other nodes have asked. */
import type { NeighborAnswer, ProbeAnswer } from '../../speaker-api/index.ts'
import { type Check, checksOf } from './check.ts'
import { type Facts, HIDDEN, isHiddenFrom, layer2Nodes } from './facts.ts'
import type { Probes } from './probers.ts'

const { pass, warn, fail, unknown, skipped } = checksOf('l2-answer')

export function checkLayer2(facts: Facts): Check[] {
  const { probes } = facts
  const owners = layer2Nodes(facts)
  if (owners.length === 0)
    return [
      isHiddenFrom(facts) ? unknown('answers', HIDDEN) : skipped('answers', 'no node announces the Service by layer 2'),
    ]
  if (probes === undefined) return [skipped('answers', 'only the speakers of a running cluster can test it')]
  if (probes.answers.length === 0) return [unknown('answers', notTried(probes))]
  const ips = new Set(probes.answers.flatMap(({ neighbors }) => neighbors.map(({ ip }) => ip)))
  return [
    ...checkInterfaces(owners, probes),
    ...checkMtu(probes),
    ...[...ips].flatMap(ip => checkAddress(ip, owners, probes)),
  ]
}

export function notTried({ silent: [first] }: Probes): string {
  return first === undefined
    ? 'no speaker could be asked to test it'
    : `the speaker on ${first.node} did not test it: ${first.error}`
}

function checkInterfaces(owners: readonly string[], { answers }: Probes): Check[] {
  return answers
    .filter(({ node }) => owners.includes(node))
    .flatMap(({ node, interfaces }) =>
      interfaces.flatMap(({ name, carrier, dropsBroadcasts }) => {
        if (!carrier) {
          const fix = 'repair the link: cable, switch port, virtual network'
          return fail('interface', {
            node,
            summary: `interface ${name} of ${node}, which announces the address, has no carrier`,
            fix,
          })
        }
        if (!dropsBroadcasts) return []
        const summary = `interface ${name} of ${node} is wireless and may miss ARP requests, which are broadcasts`
        return warn('interface', { node, summary, fix: `ip link set ${name} promisc on` })
      }),
    )
}

/** On one network, a node with a larger MTU sends packets that the others drop: small requests work, and large answers stop. */
function checkMtu({ answers }: Probes): Check[] {
  const nodes = new Map<number, string[]>()
  for (const { node, neighbors, interfaces } of answers) {
    const on = neighbors.find(({ onLink }) => onLink)?.interface
    const mtu = interfaces.find(({ name }) => name === on)?.mtu
    if (mtu !== undefined) nodes.set(mtu, [...(nodes.get(mtu) ?? []), `${on} of ${node}`])
  }
  if (nodes.size < 2) return []
  const differing = [...nodes].map(([mtu, names]) => `${mtu} on ${names.join(', ')}`)
  return [
    warn('mtu', {
      summary: `interfaces of one network differ in their MTU: ${differing.join('; ')}`,
      fix: 'give them the same MTU',
    }),
  ]
}

interface Asked {
  readonly node: string
  readonly found: NeighborAnswer
}

function checkAddress(ip: string, owners: readonly string[], probes: Probes): Check[] {
  const all = probes.answers.flatMap(({ node, neighbors }) =>
    neighbors.filter(found => found.ip === ip).map((found): Asked => ({ node, found })),
  )
  const asked = all.filter(({ node }) => !owners.includes(node))
  const protocol = ip.includes(':') ? 'NDP' : 'ARP'
  const other = checkOtherHosts(ip, owners, all, probes)
  if (other !== undefined) return [other]
  const reserved = all.find(({ found }) => found.reserved !== undefined)?.found.reserved
  if (reserved !== undefined) return [reservedAddress(ip, reserved)]
  const offLink = all.some(({ found }) => found.onLink) ? [] : [notOnLink(ip)]
  if (asked.length === 0) {
    const summary = `no other node could ask who has ${ip}: try arping from a client on the same network`
    return [...offLink, skipped('answers', summary)]
  }
  const unanswered = asked.filter(({ found }) => found.answers.length === 0).map(({ node }) => node)
  if (unanswered.length === 0) {
    const mac = asked[0]!.found.answers[0]!.mac
    return [...offLink, pass('answers', `${protocol} requests for ${ip} are answered by ${owners.join(', ')} (${mac})`)]
  }
  const from = unanswered.join(', ')
  const summary = `${owners.join(', ')} should answer ${protocol} requests for ${ip}, but ${from} got no answer`
  return [
    ...offLink,
    fail('answers', { summary: `${summary}${whichWay(ip, protocol, probes)}`, fix: adviceOn(ip, protocol, probes) }),
  ]
}

function whichWay(ip: string, protocol: string, { arrived }: Probes): string {
  const count = arrived?.[ip]
  if (count === undefined) return ''
  return count > 0 ? `: the requests arrive, and the replies are lost` : `: no ${protocol} request arrives`
}

function adviceOn(ip: string, protocol: string, { arrived }: Probes): string {
  if ((arrived?.[ip] ?? 0) > 0)
    return 'look for protection against MAC or ARP spoofing in the hypervisor, cloud or switch'
  return `look for what filters ${protocol} between the nodes: VLANs, port isolation, firewall rules, a link that is down`
}

/** Fails if a host answers for the address although it does not announce it. */
function checkOtherHosts(
  ip: string,
  owners: readonly string[],
  asked: readonly Asked[],
  { answers }: Probes,
): Check | undefined {
  const others = new Map<string, string | undefined>()
  for (const { found } of asked)
    for (const { mac, node = holderOf(mac, answers) } of found.answers)
      if (node === undefined || !owners.includes(node)) others.set(mac, node)
  if (others.size === 0) return undefined
  const names = [...others].map(([mac, node]) =>
    node === undefined ? `a host outside the cluster (${mac})` : `${node} (${mac})`,
  )
  const summary = `${names.join(' and ')} answers for ${ip}, which ${owners.join(', ')} announces`
  const ofCluster = [...others.values()].some(node => node !== undefined)
  const fix = ofCluster
    ? 'look for what else answers there: kube-proxy in IPVS mode without strictARP, proxy_arp, the CNI, the address on an interface'
    : 'give the other host another address, or take this one out of the IPAddressPool'
  return fail('duplicate', { summary, reason: 'addressConflict', fix })
}

function holderOf(mac: string, answers: readonly ProbeAnswer[]): string | undefined {
  return answers.find(({ interfaces }) => interfaces.some(one => one.mac === mac))?.node
}

function notOnLink(ip: string): Check {
  const summary = `${ip} is not in a subnet of the nodes: clients reach it by layer 2 only if their router treats it as part of this network`
  return warn('on-link', { summary, fix: "use addresses of the nodes' subnet, or announce them by BGP" })
}

/** Linux connects to the first address of a subnet since version 5.14, other systems may not. */
function reservedAddress(ip: string, reserved: 'broadcast' | 'network'): Check {
  const fix = 'take it out of the IPAddressPool, or set avoidBuggyIPs: true there, and delete it from the Service'
  if (reserved === 'broadcast')
    return fail('reserved', {
      summary: `${ip} is the broadcast address of the nodes' subnet: no client opens a connection to it`,
      fix,
    })
  return warn('reserved', {
    summary: `${ip} is the first address of the nodes' subnet, to which some clients open no connection`,
    fix,
  })
}
