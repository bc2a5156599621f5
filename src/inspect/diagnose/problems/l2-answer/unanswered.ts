/** ARP or NDP requests for the address get no reply: those of other nodes, or of a real client. */
import { advertisementOf } from '../../causes/advertisements.ts'
import { probeOn, type ServiceSubject } from '../../facts.ts'
import { type Description, lossProblem, sendersOf } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { namedInterfaces, protocolOf } from '../../path/neighbor-answers.ts'
import { defineProblems } from '../../problem.ts'

const OF_NODES = { check: 'answers' } as const
const OF_CLIENT = { check: 'real-client', stage: 'client' } as const

export const UNANSWERED = defineProblems([
  lossProblem({
    ...OF_NODES,
    code: 'arpFiltered',
    seen: 'a request gets no answer, although a trace sees it arrive on the announcing node, and no reply leave',
    matches: loss => isOfNodes(loss) && loss.missed === 'arpReply',
    describe({ address = '', node, arrivedOn }, subject) {
      const protocol = protocolOf(address)
      if (isLeftOut(arrivedOn!, node!, subject))
        return {
          statement: `${protocol} requests for ${address} arrive on ${arrivedOn} of ${node}, where it is not announced`,
          fix: `check that spec.interfaces of ${advertisementOf('L2Advertisement', subject)} has ${arrivedOn}`,
        }
      const isCounted = subject.probes!.arrived?.[address]
      return {
        statement: `a filter on ${node} drops ${protocol} ${isCounted ? 'replies' : 'requests'} for ${address}`,
        cause: isCounted
          ? `the speaker gets the requests, and no reply leaves by ${arrivedOn}`
          : `they arrive on ${arrivedOn}, and do not reach the speaker`,
        fix: `look at the firewall of ${node}: nft list ruleset, ebtables-save, tc filter show dev ${arrivedOn}`,
      }
    },
  }),
  lossProblem({
    ...OF_NODES,
    code: 'arpRepliesLost',
    seen: 'a request gets no answer, although the announcing node counts it',
    matches: loss => isOfNodes(loss) && loss.reached !== 'router' && loss.missed === 'link',
    describe: loss => ({
      ...unanswered(loss),
      cause: 'the requests arrive, and the replies are lost',
      fix: 'look for protection against MAC or ARP spoofing in the hypervisor, cloud or switch',
    }),
  }),
  lossProblem({
    ...OF_NODES,
    code: 'arpRequestsLost',
    seen: 'a request gets no answer, and the announcing node does not count it',
    matches: loss => isOfNodes(loss) && loss.missed === 'arpRequest',
    describe: loss => ({ ...unanswered(loss), cause: `no ${protocolOf(loss.address!)} request arrives` }),
  }),
  lossProblem({
    ...OF_NODES,
    code: 'arpUnanswered',
    seen: 'a request gets no answer, and it is not known whether it arrives',
    matches: loss => isOfNodes(loss) && loss.reached === 'router' && loss.missed === 'link',
    describe: loss => ({
      ...unanswered(loss),
      candidates: [
        { cause: 'the requests are lost', test: `tcpdump -n -i any arp or icmp6 on ${loss.node} shows none` },
        { cause: 'protection against spoofing drops the replies', test: 'it shows both' },
      ],
    }),
  }),
  lossProblem({
    ...OF_CLIENT,
    code: 'clientRequestLost',
    seen: "with `--wait-for-client`: a host's ARP or NDP request reaches other nodes, but not the announcing one",
    matches: ({ test, missed }) => test === 'capture' && missed === 'arpRequest',
    describe: loss => ({
      statement: `${requestOf(loss)} reaches other nodes, but not ${loss.node}, which announces it`,
      fix: `look for what drops it before ${loss.node}: VLANs, port isolation, multicast snooping`,
    }),
  }),
  lossProblem({
    ...OF_CLIENT,
    code: 'clientRequestIgnored',
    seen: "with `--wait-for-client`: a host's ARP or NDP request reaches the announcing node, and no reply leaves",
    matches: ({ test, missed }) => test === 'capture' && missed === 'arpReply',
    describe: (loss, subject) => ({
      statement: `${requestOf(loss)} arrives on ${loss.arrivedOn} of ${loss.node}, and no reply leaves`,
      fix:
        `check that spec.interfaces of ${advertisementOf('L2Advertisement', subject)} has ${loss.arrivedOn}, ` +
        'and that nothing excludes it',
    }),
  }),
  lossProblem({
    ...OF_CLIENT,
    code: 'clientOnlyAsks',
    seen: 'with `--wait-for-client`: `--client` asks by ARP or NDP, the reply leaves, and no connection arrives',
    matches: ({ test, missed }) => test === 'capture' && missed === 'node',
    describe: loss => ({
      statement: `${loss.node} replies to ${requestOf(loss)}, but no connection follows`,
      fix: `on the client, run ip neighbor show ${loss.address}`,
      candidates: [
        { cause: 'protection against spoofing drops the reply', test: 'it has no MAC' },
        { cause: 'another host replies too', test: `it has a MAC that is not of ${loss.node}` },
        { cause: "a filter drops the client's packets, or it uses another port", test: `it has that of ${loss.node}` },
      ],
    }),
  }),
])

function isOfNodes({ test, address }: Loss): boolean {
  return test === 'arp' && address !== undefined
}

function requestOf({ address = '', from }: Loss): string {
  return `the ${protocolOf(address)} request of ${from} for ${address}`
}

function unanswered(loss: Loss): Description {
  const { node, address = '' } = loss
  const protocol = protocolOf(address)
  const multicast = protocol === 'NDP' ? 'MLD snooping that drops its multicast, ' : ''
  return {
    statement: `${node} should answer ${protocol} requests for ${address}, but ${sendersOf(loss)} got no answer`,
    fix:
      `look for what filters ${protocol} between the nodes: ` +
      `${multicast}VLANs, port isolation, access lists, Wi-Fi without promiscuous mode, a link that is down`,
  }
}

/** By the L2Advertisement, or by `excludel2.yaml`. */
function isLeftOut(name: string, node: string, subject: ServiceSubject): boolean {
  const own = probeOn(node, subject)?.interfaces.find(one => one.name === name)
  return namedInterfaces(subject.answers.views)?.includes(name) === false || own?.isExcluded === true
}
