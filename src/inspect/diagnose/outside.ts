/** What is left to test when everything inside the cluster works: the client and the router. */
import { shortList } from '../../core/words.ts'
import { addressesOf, announcingNodes, layer2Nodes, type ServiceSubject, sourceRanges } from './facts.ts'
import { internalAddresses } from './probers.ts'

export function captureOn(subject: ServiceSubject): string {
  const [node = 'NODE'] = announcingNodes(subject)
  const [ip = 'ADDRESS'] = addressesOf(subject)
  const command = `tcpdump -n -i any host ${ip} and port ${subject.service.spec?.ports?.[0]?.port ?? 'PORT'}`
  return `if clients get no answer, see whether their packets arrive: --wait-for-client, or on ${node}, ${command}`
}

/** A line for each test, with the values to expect and the command that shows them. */
export function outsideOf(subject: ServiceSubject): string[] {
  const ranges = sourceRanges(subject)
  const limited = `only clients in ${ranges.join(', ')} are let in (loadBalancerSourceRanges): test one with --client`
  return [
    ...neighborEntries(subject),
    ...routes(subject),
    `no route of the client, such as that of a VPN, may lead elsewhere: ip route get ${addressesOf(subject)[0]}`,
    ...(ranges.length > 0 && subject.client === undefined ? [limited] : []),
  ]
}

function neighborEntries(subject: ServiceSubject): string[] {
  const [owner] = layer2Nodes(subject)
  if (owner === undefined) return []
  const asked = (subject.probes?.answers ?? []).flatMap(({ neighbors }) => neighbors)
  return addressesOf(subject).map(ip => {
    const [found] = asked.filter(one => one.ip === ip).flatMap(({ answers }) => answers)
    const mac = found === undefined ? `a MAC of ${owner}` : `the MAC ${found.mac} (${owner})`
    return `the client, or its router, must have ${mac} for ${ip}: ip neighbor show ${ip}`
  })
}

function routes(subject: ServiceSubject): string[] {
  const { answers, cluster } = subject
  const announcing = answers.views.filter(({ verdict }) => verdict?.bgp.announces)
  const prefixes = new Set(announcing.flatMap(({ verdict }) => verdict!.bgp.prefixes))
  const filter = 'no access list or firewall between the clients and the nodes may drop the packets: traceroute -T'
  const lines = [...prefixes].map(prefix => {
    const isIpv6 = prefix.includes(':')
    const isOfFamily = (ip: string) => ip.includes(':') === isIpv6
    const hops = announcing.flatMap(({ node, sessions }) => {
      const used = new Set(sessions.flatMap(({ localAddress }) => localAddress ?? []).filter(isOfFamily))
      return used.size > 0 ? [...used] : (internalAddresses(node, cluster.snapshot.nodes).find(isOfFamily) ?? node)
    })
    const command = `show bgp ${isIpv6 ? 'ipv6' : 'ipv4'} unicast ${prefix}`
    return (
      `the router's import filter must accept ${prefix}, ` +
      `and it must reach the next hops ${shortList(hops)}: ${command}`
    )
  })
  return lines.length === 0 ? [] : [...lines, `${filter} ${addressesOf(subject)[0]}`]
}
