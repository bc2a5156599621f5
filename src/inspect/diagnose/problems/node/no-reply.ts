/** Packets through an announcing node get no reply, and several hops remain at which they may have ended. */
import type { ServiceSubject } from '../../facts.ts'
import { type Description, flowOf, lossProblem, sendersOf, share } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { proxyName, suspectsOf, wideKindOf } from '../../path/suspects.ts'
import { defineProblems } from '../../problem.ts'

export const NO_REPLY = defineProblems([
  lossProblem({
    code: 'kubeProxyNotForwarding',
    check: 'kube-proxy',
    seen: "the node reaches every endpoint, but not the Service's address or cluster IP",
    matches: (loss, subject) => wideKindOf(loss, subject) === 'proxy',
    describe: ({ from, via, port, why }, subject) => ({
      statement: `on ${from}, connections to ${via} port ${port} do not reach the endpoints, which do answer`,
      cause: why,
      fix: `check that ${proxyName(from, subject)} on ${from} runs and knows the Service, and read its log`,
    }),
  }),
  lossProblem({
    code: 'firewallRejectsNode',
    check: 'client-path',
    seen: "the node's connection to the Service's IPv6 address or cluster IP is administratively prohibited",
    matches: (loss, subject) => wideKindOf(loss, subject) === 'prohibited',
    describe: ({ from, via, port }) => ({
      statement: `a firewall rejects connections of ${from} to ${via} port ${port}`,
      cause: 'it answers with the ICMPv6 error "administratively prohibited"',
      fix:
        `on ${from} and the nodes of the endpoints, ` +
        'look in nft list ruleset or ip6tables-save for a rule that rejects',
    }),
  }),
  lossProblem({
    code: 'firewallOnNode',
    check: 'client-path',
    seen: "packets like a client's get no reply through the announcing node, and no trace shows where they end",
    matches: (loss, subject) => wideKindOf(loss, subject) === 'entry',
    describe: withoutReply,
  }),
  lossProblem({
    code: 'silentNodeDrops',
    check: 'client-path',
    seen: 'test packets through an announcing node get no reply, and its speaker cannot be queried',
    matches: (loss, subject) => wideKindOf(loss, subject) === 'silent',
    describe(loss, subject) {
      const { through: node, passed } = loss
      if (passed > 0 || !asksForAddress(node!, subject)) return withoutReply(loss, subject)
      return {
        statement: `${node} sends packets ${flowOf(loss)} to no endpoint`,
        cause: "kube-proxy's rules are missing there",
        node,
        fix: `restart kube-proxy on ${node}, and look for what removes its rules, such as the reload of a firewall`,
      }
    },
  }),
])

function withoutReply(loss: Loss, subject: ServiceSubject): Description {
  const { through: node, rejection, address } = loss
  const outcome = rejection ? 'are refused' : 'get no reply'
  return {
    statement: `${share(loss)} from ${sendersOf(loss)} ${flowOf(loss)} ${outcome} through ${node}`,
    node,
    fix: `on ${node}, run tcpdump -n -i any host ${address} while you repeat this`,
    candidates: suspectsOf(loss, subject),
  }
}

/** A kernel that does not translate the address asks who has it. Its speaker would too, but was not told to. */
function asksForAddress(node: string, { probes }: ServiceSubject): boolean {
  const hosts = probes!.answers.flatMap(({ neighbors }) => neighbors.flatMap(one => one.answers))
  return Object.values(probes!.requests ?? {})
    .flat()
    .some(({ mac }) => hosts.some(one => one.node === node && one.mac === mac))
}
