/** Problems of ARP and NDP: other nodes have asked who has the address. */
import { RESERVED_NAMES } from '../../../../core/ip/index.ts'
import { advertisementOf, poolOf } from '../../causes/advertisements.ts'
import { hasPrefixOfLink } from '../../causes/link-prefixes.ts'
import { layer2Nodes, noAnnouncer, notProbed, probeOn, type ServiceSubject } from '../../facts.ts'
import { type Details, fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { returnedTrips, spoofedReplies } from '../../path/clients.ts'
import { protocolOf, resolutionsIn, undisputed } from '../../path/neighbor-answers.ts'
import { defineProblems } from '../../problem.ts'

export const LAYER2 = defineProblems([
  {
    code: 'addressConflict',
    check: 'duplicate',
    seen: 'a host answers for the address although it does not announce it',
    breaks: { first: 'node', last: 'forwarded' },
    isSymptom: true,
    stage: 'address',
    service: subject =>
      resolutionsIn(subject).flatMap(({ ip, others, reserved }) => {
        if (others.size === 0 || reserved === 'anycast') return []
        const gateway = gatewayAmong(ip, [...others.keys()], subject)
        const hostWith = (mac: string) => (mac === gateway?.mac ? "the nodes' gateway" : 'a host outside the cluster')
        const names = [...others].map(([mac, node = hostWith(mac)]) => `${node} (${mac})`)
        const answer = `${names.join(' and ')} ${names.length === 1 ? 'answers' : 'answer'}`
        const node = [...others.values()].find(node => node !== undefined)
        return fail(`${answer} for ${ip}, which ${layer2Nodes(subject).join(', ')} announces`, {
          reason: 'addressConflict',
          ...(node === undefined ? otherHost(ip, poolOf(subject), gateway?.address) : answeringNode(node, ip, subject)),
        })
      }),
  },
  {
    code: 'reservedAddress',
    check: 'reserved',
    seen: "the address is the first or the last of the nodes' subnet",
    breaks: { first: 'router', last: 'forwarded' },
    service: subject =>
      resolutionsIn(subject).flatMap(({ ip, others, reserved }) => {
        if (reserved === undefined) return []
        const summary = `${ip} is ${RESERVED_NAMES[reserved]} of the nodes' subnet`
        const avoid = reserved === 'anycast' ? '' : ', or set spec.avoidBuggyIPs there'
        const fix = `take it out of ${poolOf(subject)}${avoid}: the Service then gets another`
        if (others.size > 0)
          return reserved === 'anycast'
            ? fail(summary, { impact: 'hosts that forward take it for their own', fix })
            : []
        if (reserved === 'broadcast') return fail(summary, { impact: 'no client connects to it', fix })
        // Linux connects to the first address of a subnet since version 5.14, other systems may not.
        return warn(`${summary}, to which some clients open no connection`, { fix })
      }),
  },
  {
    code: 'addressOffLink',
    check: 'on-link',
    seen: 'the address is in no subnet of the nodes',
    unless: 'the reply of `--client` or of the gateway to a ping from the address arrives',
    breaks: { first: 'router', last: 'router', isExternal: true },
    isSymptom: true,
    stage: 'address',
    service: subject =>
      undisputed(subject)
        .filter(({ ip, isOnLink, isUnnumbered }) => !isOnLink && !isUnnumbered && !hasPrefixOfLink(subject, ip))
        .filter(({ ip }) => !returnedTrips(subject).some(({ address }) => address === ip))
        .map(({ ip, subnet }) =>
          unknown(`${ip} is not in ${subnet ? `the nodes' subnet ${subnet}` : 'a subnet of the nodes'}`, {
            impact: 'clients reach it by layer 2 only if their router treats it as part of this network',
            fix: `use addresses of the nodes' subnet, announce them by BGP, or correct the router's route to ${ip}`,
            candidates: [
              { cause: 'the pool has addresses of another network', test: 'the router has no route for them' },
              {
                cause: "the router's route for them is wrong",
                test: "it has a next hop, or is not on the nodes' link",
              },
            ],
          }),
        ),
  },
  {
    code: 'wrongInterface',
    check: 'answers',
    seen: "the L2Advertisement names interfaces, and the address's subnet is on another one",
    breaks: { first: 'arpRequest', last: 'link' },
    service: subject =>
      subject.answers.views.flatMap(({ node, verdict }) => {
        if (!verdict?.layer2.announces || verdict.layer2.interfaces === 'all') return []
        const { interfaces } = verdict.layer2
        const own = subject.probes?.answers.find(answer => answer.node === node)?.neighbors ?? []
        const near = own.filter(({ onLink }) => onLink).map(answer => answer.interface)
        if (near.length === 0 || interfaces.length === 0 || near.some(name => interfaces.includes(name))) return []
        const summary = `${node} announces the address on ${interfaces.join(', ')}, but its subnet is on ${near[0]}`
        return warn(summary, {
          node,
          fix: `add ${near[0]} to spec.interfaces of ${advertisementOf('L2Advertisement', subject)}`,
        })
      }),
  },
  {
    check: 'answered',
    service: subject => answered(subject).map(found => ({ ...found, check: 'answers' })),
  },
])

/** What is to be said about the addresses that have none of the problems above. */
function answered(subject: ServiceSubject) {
  const owners = layer2Nodes(subject)
  if (owners.length === 0) return [noAnnouncer(subject, ' by layer 2')]
  if (!subject.probes?.answers.length) return [notProbed(subject)]
  if (resolutionsIn(subject).length === 0) return [notRequested('the address')]
  return undisputed(subject).flatMap(({ ip, requests }) => {
    if (requests[0] === undefined) return notRequested(ip)
    if (requests.some(({ answers }) => answers.length === 0)) return []
    const macs = requests[0].answers.map(({ mac }) => mac).join(', ')
    return pass(`${owners.join(', ')} (${macs}) answers ${protocolOf(ip)} for ${ip}`)
  })
}

function notRequested(what: string) {
  return skipped(`no other node could ask who has ${what}`, {
    fix: 'try arping from a client on the same network',
    isUntested: true,
  })
}

/** The nodes' gateway, if it has the address or one of the MACs that answer for it. */
function gatewayAmong(ip: string, macs: readonly string[], subject: ServiceSubject) {
  const reach = subject.probes!.answers.flatMap(answer => answer.reach ?? [])
  const isGateway = (address: string) => reach.some(({ gateway }) => gateway === address)
  if (isGateway(ip)) return { address: ip, mac: macs[0] }
  const hops = spoofedReplies(subject).flatMap(({ nextHop }) => nextHop ?? [])
  return hops.find(({ address, mac = '' }) => isGateway(address) && macs.includes(mac))
}

function otherHost(ip: string, pool: string, gateway: string | undefined): Details {
  if (gateway === ip) return { fix: `take the address out of ${pool}, and let the Service have another one` }
  if (gateway !== undefined)
    return {
      fix:
        `on ${gateway}, turn proxy ${protocolOf(ip)} off, or remove the virtual IP, NAT rule or second address ` +
        `for ${ip}; or take it out of ${pool}`,
    }
  return { fix: `give the other host another address or turn its proxy ARP off, or take this one out of ${pool}` }
}

function answeringNode(node: string, ip: string, subject: ServiceSubject): Details {
  // kube-proxy has the same mode on a node without a speaker.
  const byIpvs = subject.probes!.answers.flatMap(({ kernelAnswers = [] }) =>
    kernelAnswers.filter(answer => answer.interface === 'kube-ipvs0'),
  )
  const { kernelAnswers = [] } = probeOn(node, subject) ?? { kernelAnswers: byIpvs }
  const { interface: name, isProxy } = kernelAnswers.find(answer => answer.ip === ip) ?? {}
  const setting = ip.includes(':') ? `ipv6.conf.${name}.proxy_ndp` : `ipv4.conf.${name}.proxy_arp`
  if (isProxy) return { cause: `net.${setting} is on there`, fix: `on ${node}, sysctl -w net.${setting}=0` }
  if (name === 'kube-ipvs0')
    return {
      cause: 'kube-proxy in IPVS mode has it on kube-ipvs0, without strictARP',
      fix: 'set ipvs.strictARP: true in the configuration of kube-proxy, which sets arp_ignore=1',
    }
  if (name !== undefined)
    return {
      cause: `${node} has the address on ${name}`,
      fix:
        "give the Service another address, as this may be the control plane's; " +
        'or remove it on each node that answers, ' +
        'and stop what has put it there, such as keepalived or kube-vip',
    }
  const show = `ip address show to ${ip} on ${node}`
  return {
    fix: `look for what else answers on ${node}`,
    candidates: [
      { cause: 'kube-proxy runs in IPVS mode without strictARP', test: `${show} names kube-ipvs0` },
      { cause: 'the address is on an interface', test: `${show} names another interface` },
      { cause: 'proxy_arp or the CNI answers, or both nodes have one MAC', test: `${show} prints nothing` },
    ],
  }
}
