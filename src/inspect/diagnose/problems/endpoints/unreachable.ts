/** An endpoint answers some nodes, and does not answer the others or the packets of clients. */
import { shortList } from '../../../../core/text/words.ts'
import { nodeWith } from '../../collect/probers.ts'
import { hasLocalPolicy, type ServiceSubject } from '../../facts.ts'
import { type Description, endpointAt, lossProblem, RULES, share } from '../../path/losses.ts'
import type { Loss } from '../../path/model.ts'
import { routeAdvice, withoutOwnRoute } from '../../path/pod-network.ts'
import { aboutPolicy, policiesAgainst, withClientAdvice } from '../../path/policies.ts'
import { cutOffBehind, suspectsOf, wideKindOf } from '../../path/suspects.ts'
import { closedBehind, type Tested, testedBy } from '../../path/tested-endpoints.ts'
import { defineProblems } from '../../problem.ts'

export const UNREACHABLE = defineProblems([
  lossProblem({
    code: 'podDoesNotAnswer',
    check: 'answer',
    seen: "a node passes test packets to its Pod, and the Pod's reply does not come",
    matches: (loss, subject) => loss.end === 'pod' && closedBehind(loss, subject).length === 0,
    describe: atPod,
  }),
  lossProblem({
    code: 'networkPolicy',
    check: 'answer',
    seen: 'an endpoint answers only its own node, and a NetworkPolicy selects its Pod',
    matches: (loss, subject) => wideKindOf(loss, subject) === 'policy',
    describe(loss, subject) {
      const [first] = cutOffBehind(loss, subject)
      const policies = subject.clues!.backends![first!.pod!]!.policies!
      const cause = `NetworkPolicy ${shortList(policies)} limits who may connect`
      return { statement: answersSome(first!), cause, node: first!.node, ...aboutPolicy(policies, loss, subject) }
    },
  }),
  lossProblem({
    code: 'podAnswersOnlyItsNode',
    check: 'answer',
    seen: 'with `externalTrafficPolicy: Local`, an endpoint answers its own node, and no packets of other nodes',
    unless: 'a NetworkPolicy selects its Pod',
    matches: (loss, subject) => wideKindOf(loss, subject) === 'local',
    describe: cutOff,
  }),
  lossProblem({
    code: 'nodesCannotReachPods',
    check: 'answer',
    seen: 'several endpoints answer some nodes, and not others',
    matches: (loss, subject) => wideKindOf(loss, subject) === 'network',
    describe(loss, subject) {
      // A node that is part of every broken path is where to look.
      const node = [loss.from, loss.node].find(name => loss.all.every(one => one.from === name || one.node === name))
      const { statement, ...details } = cutOff(loss, subject)
      const where = node ? `${node} and other nodes` : 'the nodes'
      return { ...details, statement: `the Pod network is broken between ${where}`, cause: statement, node }
    },
  }),
  lossProblem({
    code: 'endpointUnreachable',
    check: 'answer',
    seen: 'an endpoint answers some nodes, and not others',
    matches: (loss, subject) => wideKindOf(loss, subject) === 'endpoint',
    describe: cutOff,
  }),
])

function answersSome({ place, node, answered, unanswered }: Tested): string {
  const names = answered.map(from => (from === node ? 'its own node' : from))
  return `${place} answers ${shortList(names)}, but not ${shortList(unanswered)}`
}

function cutOff(loss: Loss, subject: ServiceSubject): Description {
  const [first] = cutOffBehind(loss, subject)
  const { address, port, node, tried, why, unanswered } = first!
  const found = { statement: answersSome(first!), cause: why, node }
  const nodes = `${shortList(unanswered)} and ${node ?? 'its host'}`
  const pings = tried.some(({ answersPing }) => answersPing)
    ? `pings pass, so look for a firewall rule against port ${port} on ${nodes}`
    : undefined
  const fix = hasLocalPolicy(subject) ? undefined : (routeAdvice(first!) ?? pings)
  if (fix !== undefined) return { ...found, fix }
  return {
    ...found,
    fix: withClientAdvice(`run tcpdump -n -i any host ${address} on ${nodes} while you repeat this`, loss, subject),
    candidates: suspectsOf(loss, subject),
  }
}

function atPod(loss: Loss, subject: ServiceSubject): Description {
  const { node, to, source, rejection, missed, passed } = loss
  const { nodes } = subject.cluster.snapshot
  const endpoint = endpointAt(to!.address, subject)
  if (missed === 'pod') return withoutOwnRoute(node!, endpoint.name)
  const pod = `${endpoint.name} on ${node}`
  const verb = rejection === undefined ? 'does not answer' : 'refuses'
  if (passed > 0)
    return {
      statement: `${pod} ${verb} ${share(loss)} that it gets on port ${to!.port}`,
      fix: 'check whether its program is overloaded or restarts, and whether a rule in the Pod drops or limits packets',
    }
  if (nodeWith(to!.address, nodes) !== undefined)
    return {
      statement: `a firewall on ${node} blocks packets from ${source} to ${endpoint.name}`,
      cause: "it has the node's network, and answers only the node itself",
      fix: withClientAdvice(`on ${node}, let the INPUT chain accept port ${to!.port} (ufw, firewalld)`, loss, subject),
    }
  const statement = `${pod} answers its own node, but ${verb} the packets that it gets from ${source}`
  const policies = policiesAgainst([endpoint], loss, subject)
  if (policies.length > 0)
    return {
      statement,
      cause: `NetworkPolicy ${shortList(policies)} does not admit them`,
      ...aboutPolicy(policies, loss, subject),
    }
  const direct = testedBy([loss], subject)[0]?.tried.find(({ from }) => from === nodeWith(source!, nodes))
  // Neither a route nor a filter lets the first connections of the same source pass.
  if (rejection === undefined && direct?.isOpen)
    return {
      statement: `the program of ${pod} hangs`,
      cause: 'it took the first connections, and then no more',
      fix: 'read its log and restart it: ss -lnt in the Pod shows a full queue, with Recv-Q above Send-Q',
    }
  const filter = 'a firewall in the Pod filters by source'
  if (rejection !== undefined || direct?.answersPing)
    return { statement, cause: filter, fix: withClientAdvice(`run ${RULES} in the Pod`, loss, subject) }
  return {
    statement,
    fix: withClientAdvice(`run ip route get ${source} in the Pod`, loss, subject),
    candidates: [
      {
        cause: 'the Pod has no route back, or a wrong one, as when a second interface has its default route',
        test: `that fails, or does not lead to ${node}`,
      },
      { cause: filter, test: `it leads to ${node}` },
    ],
  }
}
