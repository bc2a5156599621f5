/** Whether the announcing node answers ARP and NDP requests, and nobody else does. Other nodes have asked. */
import { groupBy } from '../../core/sets.ts'
import type { NeighborAnswer } from '../../speaker-api/index.ts'
import { LINK_ADVICE } from './advice.ts'
import { type Finding, fail, pass, skipped, warn } from './check.ts'
import { layer2Nodes, noAnnouncer, notProbed, type PhaseChecks } from './facts.ts'
import type { Probes } from './probers.ts'

/** What a node found when it asked for an address. */
interface Asked extends NeighborAnswer {
  readonly node: string
}

export const layer2Checks: PhaseChecks = {
  service(subject) {
    const { probes } = subject
    const owners = layer2Nodes(subject)
    if (owners.length === 0) return noAnnouncer('answers', subject, ' by layer 2')
    if (!probes?.answers.length) return notProbed('answers', probes)
    const asked = probes.answers.flatMap(({ node, neighbors }) => neighbors.map(found => ({ ...found, node })))
    return [
      ...checkInterfaces(owners, probes),
      ...checkMtu(probes),
      ...[...groupBy(asked, ({ ip }) => ip)].flatMap(
        ([ip, all]) =>
          checkOtherHosts(ip, all, owners, probes) ??
          checkReserved(ip, all) ?? [...checkOnLink(ip, all), checkAnswers(ip, all, owners, probes)],
      ),
    ]
  },
}

function checkInterfaces(owners: readonly string[], { answers }: Probes): Finding[] {
  return answers
    .filter(({ node }) => owners.includes(node))
    .flatMap(({ node, interfaces }) =>
      interfaces.flatMap(({ name, carrier, dropsBroadcasts }) => {
        const which = `interface ${name} of ${node}`
        if (!carrier)
          return fail('interface', `${which}, which announces the address, has no carrier`, { node, fix: LINK_ADVICE })
        if (!dropsBroadcasts) return []
        return warn('interface', `${which} is wireless and may miss ARP requests, which are broadcasts`, {
          node,
          fix: `ip link set ${name} promisc on`,
        })
      }),
    )
}

/** A node with a larger MTU sends packets that the others drop: small requests work, and large answers stop. */
function checkMtu({ answers }: Probes): Finding[] {
  const onLink = answers.flatMap(({ node, neighbors, interfaces }) => {
    const on = neighbors.find(({ onLink }) => onLink)?.interface
    const mtu = interfaces.find(({ name }) => name === on)?.mtu
    return mtu === undefined ? [] : { mtu, name: `${on} of ${node}` }
  })
  const sizes = [...groupBy(onLink, ({ mtu }) => mtu)].map(
    ([mtu, group]) => `${mtu} on ${group.map(({ name }) => name).join(', ')}`,
  )
  if (sizes.length < 2) return []
  return [
    warn('mtu', `interfaces of one network differ in their MTU: ${sizes.join('; ')}`, {
      fix: 'give them the same MTU',
    }),
  ]
}

/** Fails if a host answers for the address although it does not announce it. */
function checkOtherHosts(
  ip: string,
  all: readonly Asked[],
  owners: readonly string[],
  probes: Probes,
): Finding | undefined {
  const holderOf = (mac: string) => probes.answers.find(({ interfaces }) => interfaces.some(one => one.mac === mac))
  const others = new Map<string, string | undefined>()
  for (const { mac, node = holderOf(mac)?.node } of all.flatMap(({ answers }) => answers))
    if (node === undefined || !owners.includes(node)) others.set(mac, node)
  if (others.size === 0) return undefined
  const names = [...others].map(([mac, node = 'a host outside the cluster']) => `${node} (${mac})`)
  const answer = `${names.join(' and ')} ${names.length === 1 ? 'answers' : 'answer'}`
  return fail('duplicate', `${answer} for ${ip}, which ${owners.join(', ')} announces`, {
    reason: 'addressConflict',
    fix: [...others.values()].some(node => node !== undefined)
      ? 'look for what else answers there: kube-proxy in IPVS mode without strictARP, proxy_arp, the CNI, the address on an interface'
      : 'give the other host another address, or take this one out of the IPAddressPool',
  })
}

/** Linux connects to the first address of a subnet since version 5.14, other systems may not. */
function checkReserved(ip: string, all: readonly Asked[]): Finding | undefined {
  const reserved = all.find(({ reserved }) => reserved)?.reserved
  if (reserved === undefined) return undefined
  const fix = 'take it out of the IPAddressPool, or set avoidBuggyIPs: true there, and delete it from the Service'
  return reserved === 'broadcast'
    ? fail('reserved', `${ip} is the broadcast address of the nodes' subnet: no client opens a connection to it`, {
        fix,
      })
    : warn('reserved', `${ip} is the first address of the nodes' subnet, to which some clients open no connection`, {
        fix,
      })
}

function checkOnLink(ip: string, all: readonly Asked[]): Finding[] {
  if (all.some(({ onLink }) => onLink)) return []
  const summary = `${ip} is not in a subnet of the nodes: clients reach it by layer 2 only if their router treats it as part of this network`
  return [warn('on-link', summary, { fix: "use addresses of the nodes' subnet, or announce them by BGP" })]
}

function checkAnswers(ip: string, all: readonly Asked[], owners: readonly string[], { arrived }: Probes): Finding {
  const asked = all.filter(({ node }) => !owners.includes(node))
  if (asked[0] === undefined)
    return skipped('answers', `no other node could ask who has ${ip}: try arping from a client on the same network`)
  const protocol = ip.includes(':') ? 'NDP' : 'ARP'
  const requests = `${protocol} requests for ${ip}`
  const unanswered = asked.filter(({ answers }) => answers.length === 0).map(({ node }) => node)
  if (unanswered.length === 0)
    return pass('answers', `${requests} are answered by ${owners.join(', ')} (${asked[0].answers[0]!.mac})`)
  const summary = `${owners.join(', ')} should answer ${requests}, but ${unanswered.join(', ')} got no answer`
  if (arrived?.[ip])
    return fail('answers', `${summary}: the requests arrive, and the replies are lost`, {
      fix: 'look for protection against MAC or ARP spoofing in the hypervisor, cloud or switch',
    })
  return fail('answers', arrived?.[ip] === 0 ? `${summary}: no ${protocol} request arrives` : summary, {
    fix: `look for what filters ${protocol} between the nodes: VLANs, port isolation, firewall rules, a link that is down`,
  })
}
