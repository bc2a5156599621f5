/** Problems of ARP and NDP: other nodes have asked who has the address. */
import { advertisementOf, poolOf } from '../../causes/advertisements.ts'
import { hasPrefixOfLink } from '../../causes/link-prefixes.ts'
import { layer2Nodes, noAnnouncer, notProbed, type ServiceSubject } from '../../facts.ts'
import { type Details, fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { withReason } from '../../foreign/error-chains.ts'
import { standInsOf } from '../../path/losses.ts'
import { askedIn, protocolOf, unanswered, undisputed } from '../../path/neighbor-answers.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { returnedTrips } from '../node/outside-pings.ts'

export const LAYER2 = defineProblems([
  {
    code: 'addressConflict',
    check: 'duplicate',
    seen: 'a host answers for the address although it does not announce it',
    anchor: GUIDE.layer2,
    stage: 'address',
    isSymptom: true,
    service: subject =>
      askedIn(subject).flatMap(({ ip, others }) => {
        if (others.size === 0) return []
        const gateway = gatewayAmong(ip, [...others.keys()], subject)
        const hostWith = (mac: string) => (mac === gateway?.mac ? "the nodes' gateway" : 'a host outside the cluster')
        const names = [...others].map(([mac, node = hostWith(mac)]) => `${node} (${mac})`)
        const answer = `${names.join(' and ')} ${names.length === 1 ? 'answers' : 'answer'}`
        const node = [...others.values()].find(node => node !== undefined)
        const { why, ...details } =
          node === undefined ? otherHost(ip, poolOf(subject), gateway?.address) : answeringNode(node, ip, subject)
        const summary = `${answer} for ${ip}, which ${layer2Nodes(subject).join(', ')} announces`
        return fail(withReason(summary, why), { reason: 'addressConflict', ...details })
      }),
  },
  {
    code: 'reservedAddress',
    check: 'reserved',
    seen: "the address is the first or the last of the nodes' subnet",
    anchor: GUIDE.layer2,
    affects: ['node'],
    service: subject =>
      askedIn(subject).flatMap(({ ip, others, reserved }) => {
        if (reserved === undefined || others.size > 0) return []
        const fix = `take it out of ${poolOf(subject)}, or set spec.avoidBuggyIPs there: the Service then gets another`
        if (reserved === 'broadcast')
          return fail(`${ip} is the broadcast address of the nodes' subnet: no client opens a connection to it`, {
            fix,
          })
        // Linux connects to the first address of a subnet since version 5.14, other systems may not.
        return warn(`${ip} is the first address of the nodes' subnet, to which some clients open no connection`, {
          fix,
        })
      }),
  },
  {
    code: 'addressOffLink',
    check: 'on-link',
    seen: 'the address is in no subnet of the nodes',
    unless: 'the reply of `--client` or of the gateway to a ping from the address arrives',
    anchor: GUIDE.layer2,
    stage: 'address',
    isSymptom: true,
    affects: ['client'],
    service: subject =>
      undisputed(subject)
        .filter(({ ip, isOnLink }) => !isOnLink && !hasPrefixOfLink(subject, ip))
        .filter(({ ip }) => !returnedTrips(subject).some(({ address }) => address === ip))
        .map(({ ip, subnet }) =>
          unknown(
            `${ip} is not in ${subnet ? `the nodes' subnet ${subnet}` : 'a subnet of the nodes'}: ` +
              `clients reach it by layer 2 only if their router treats it as part of this network`,
            {
              fix: `use addresses of the nodes' subnet, announce them by BGP, or correct the router's route to ${ip}`,
              candidates: [
                { cause: 'the pool has addresses of another network', test: 'the router has no route for them' },
                {
                  cause: "the router's route for them is wrong",
                  test: "it has a next hop, or is not on the nodes' link",
                },
              ],
            },
          ),
        ),
  },
  {
    code: 'arpFiltered',
    check: 'answers',
    seen: 'a request gets no answer, although a trace sees it arrive on the announcing node, and no reply leave',
    anchor: GUIDE.layer2,
    isSymptom: true,
    yieldsToOthers: true,
    service: subject =>
      unanswered(subject).flatMap(({ ip, protocol, nodes: [node], ignoredOn, isCounted }) => {
        if (ignoredOn === undefined) return []
        if (isLeftOut(ignoredOn, node!, subject))
          return fail(`${protocol} requests for ${ip} arrive on ${ignoredOn} of ${node}, where it is not announced`, {
            node,
            fix: `see that spec.interfaces of ${advertisementOf('L2Advertisement', subject)} has ${ignoredOn}`,
          })
        const summary = isCounted
          ? `replies for ${ip}: the speaker gets the requests, and no reply leaves by ${ignoredOn}`
          : `requests for ${ip}: they arrive on ${ignoredOn}, and do not reach the speaker`
        return fail(`a filter on ${node} drops ${protocol} ${summary}`, {
          node,
          fix: `look at the firewall of ${node}: nft list ruleset, ebtables-save, tc filter show dev ${ignoredOn}`,
        })
      }),
  },
  {
    code: 'arpRepliesLost',
    check: 'answers',
    seen: 'a request gets no answer, although the announcing node counts it',
    anchor: GUIDE.layer2,
    isSymptom: true,
    service: subject =>
      unanswered(subject)
        .filter(({ hasArrived, ignoredOn }) => hasArrived && ignoredOn === undefined)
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
    isSymptom: true,
    service: subject =>
      unanswered(subject)
        .filter(({ hasArrived }) => hasArrived === false)
        .map(({ summary, protocol, nodes, isTraced }) =>
          fail(`${summary}: no ${protocol} request arrives`, { nodes, fix: filterAdvice(protocol, isTraced) }),
        ),
  },
  {
    code: 'arpUnanswered',
    check: 'answers',
    seen: 'a request gets no answer, and it is not known whether it arrives',
    anchor: GUIDE.layer2,
    isSymptom: true,
    service: subject =>
      unanswered(subject)
        .filter(({ hasArrived }) => hasArrived === undefined)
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
    affects: ['l2-answer', 'client'],
    service: subject =>
      subject.answers.views.flatMap(({ node, verdict }) => {
        if (!verdict?.layer2.announces || verdict.layer2.interfaces === 'all') return []
        const { interfaces } = verdict.layer2
        const own = subject.probes?.answers.find(answer => answer.node === node)?.neighbors ?? []
        const near = own.filter(({ onLink }) => onLink).map(one => one.interface)
        if (near.length === 0 || near.some(name => interfaces.includes(name))) return []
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

/** By the L2Advertisement, or by `excludel2.yaml`. */
function isLeftOut(name: string, node: string, { answers, probes }: ServiceSubject): boolean {
  const { interfaces = 'all' } = answers.views.find(view => view.node === node)?.verdict?.layer2 ?? {}
  const own = probes?.answers.find(answer => answer.node === node)?.interfaces.find(one => one.name === name)
  return (interfaces !== 'all' && !interfaces.includes(name)) || own?.isExcluded === true
}

/** What is to be said about the addresses that have none of the problems above. */
function answered(subject: ServiceSubject) {
  const owners = layer2Nodes(subject)
  if (owners.length === 0) return [noAnnouncer(subject, ' by layer 2')]
  if (!subject.probes?.answers.length) return [notProbed(subject)]
  if (askedIn(subject).length === 0) return [notAskedFor('the address')]
  return undisputed(subject).flatMap(({ ip, requests }) => {
    if (requests[0] === undefined) return notAskedFor(ip)
    if (requests.some(({ answers }) => answers.length === 0)) return []
    const macs = requests[0].answers.map(({ mac }) => mac).join(', ')
    return pass(`${protocolOf(ip)} requests for ${ip} are answered by ${owners.join(', ')} (${macs})`)
  })
}

function notAskedFor(what: string) {
  return skipped(`no other node could ask who has ${what}: try arping from a client on the same network`, {
    isUntested: true,
  })
}

/** A trace sees a request before the firewall of the node does. */
function filterAdvice(protocol: string, isTraced = false): string {
  const multicast = protocol === 'NDP' ? 'MLD snooping that drops its multicast, ' : ''
  const filters = isTraced ? "the switch's access lists" : 'firewall rules'
  return (
    `look for what filters ${protocol} between the nodes: ` +
    `${multicast}VLANs, port isolation, ${filters}, Wi-Fi without promiscuous mode, a link that is down`
  )
}

type Cause = Details & { readonly why?: string }

/** The nodes' gateway, if it has the address or one of the MACs that answer for it. */
function gatewayAmong(ip: string, macs: readonly string[], subject: ServiceSubject) {
  const reach = subject.probes!.answers.flatMap(answer => answer.reach ?? [])
  const isGateway = (address: string) => reach.some(({ gateway }) => gateway === address)
  if (isGateway(ip)) return { address: ip, mac: macs[0] }
  const hops = standInsOf(subject).flatMap(({ fates }) => fates.flatMap(({ nextHop }) => nextHop ?? []))
  return hops.find(({ address, mac = '' }) => isGateway(address) && macs.includes(mac))
}

function otherHost(ip: string, pool: string, gateway: string | undefined): Cause {
  if (gateway === ip) return { fix: `take the address out of ${pool}, and let the Service have another one` }
  if (gateway !== undefined)
    return {
      fix:
        `on ${gateway}, turn proxy ${protocolOf(ip)} off, or remove the virtual IP, NAT rule or second address ` +
        `for ${ip}; or take it out of ${pool}`,
    }
  return { fix: `give the other host another address or turn its proxy ARP off, or take this one out of ${pool}` }
}

function answeringNode(node: string, ip: string, { probes }: ServiceSubject): Cause {
  const { kernelAnswers = [] } = probes?.answers.find(answer => answer.node === node) ?? {}
  const { interface: name, isProxy } = kernelAnswers.find(one => one.ip === ip) ?? {}
  const setting = ip.includes(':') ? `ipv6.conf.${name}.proxy_ndp` : `ipv4.conf.${name}.proxy_arp`
  if (isProxy) return { why: `net.${setting} is on there`, fix: `on ${node}, sysctl -w net.${setting}=0` }
  if (name === 'kube-ipvs0')
    return {
      why: 'kube-proxy in IPVS mode has it on kube-ipvs0, without strictARP',
      fix: 'set ipvs.strictARP: true in the configuration of kube-proxy, which sets arp_ignore=1',
    }
  if (name !== undefined)
    return {
      why: `${node} has the address on ${name}`,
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
      { cause: 'proxy_arp or the CNI answers', test: `${show} prints nothing` },
    ],
  }
}
