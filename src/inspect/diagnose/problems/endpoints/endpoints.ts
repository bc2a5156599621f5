/** Problems of the endpoints: they do not answer, on their own node or from others. */
import { excerpt } from '../../../../core/excerpt.ts'
import { shortList } from '../../../../core/words.ts'
import type { Connection } from '../../../../speaker-api/index.ts'
import { announcingNodes, endpointsOf, hasLocalPolicy, notProbed, type ServiceSubject } from '../../facts.ts'
import { type Details, type Finding, fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { lossesOf, tracedIn } from '../../path/losses.ts'
import { policyAdvice } from '../../path/policies.ts'
import { nodesOf, type Tested, testedIn, untestedIn } from '../../path/tested-endpoints.ts'
import { defineProblems, GUIDE } from '../../problem.ts'
import { mtuAdvice, sizesOf } from '../node/node.ts'
import { whyOutOfReach } from '../node/silent-node.ts'

const NO_WAY_OUT = {
  cause: 'the Pod has no route back, as when a second interface has its default route, or it filters by source',
  test: 'they reach the Pod, and no answer comes out',
}

export const ENDPOINTS = defineProblems([
  {
    code: 'endpointClosed',
    check: 'answer',
    seen: 'an endpoint answers no node, not even its own',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service(subject) {
      const all = testedIn(subject)
      return all
        .filter(({ answered }) => answered.length === 0)
        .map(one =>
          fail(`${one.place} accepts no connection: ${one.why}`, {
            node: one.node,
            ...(unrouted(one) ?? aboutClosed(one, all, subject)),
          }),
        )
    },
  },
  {
    code: 'programHangs',
    check: 'answer',
    seen: "an endpoint's kernel accepts a connection, and its program neither sends anything nor closes it",
    anchor: GUIDE.traffic,
    service(subject) {
      const all = testedIn(subject).filter(({ node = '', answered }) => answered.includes(node))
      const hanging = all.filter(({ node, tried }) => tried.some(({ from, isIgnored }) => isIgnored && from === node))
      return hanging.map(({ place, port, node }) => {
        const restart = 'read its log and restart it; an HTTP readiness probe would notice this, one by TCP does not'
        const ignores = 'it ignores connections that its kernel accepts'
        if (all.some(other => other.port === port && !hanging.includes(other)))
          return fail(`the program of ${place} hangs or is stopped: ${ignores}`, { node, fix: restart })
        // A few programs are slow, or keep a connection open that the client has closed.
        return unknown(`the program of ${place} may hang: it neither answers nor closes a test connection`, {
          node,
          fix: `if a real request gets no answer either, ${restart}`,
        })
      })
    },
  },
  {
    code: 'connectionsStall',
    check: 'answer',
    seen: 'an endpoint closes the connections of its own node, and those of other nodes stall after the handshake',
    anchor: GUIDE.traffic,
    service(subject) {
      const all = (subject.probes?.answers ?? []).flatMap(({ node, connections }) =>
        connections.map(one => ({ ...one, from: node })),
      )
      const isServedAtHome = ({ address, port }: Connection) =>
        all.some(
          one => one.address === address && one.port === port && one.from === one.on && one.isOpen && !one.isIgnored,
        )
      const stalled = all.filter(one => one.isIgnored && isServedAtHome(one))
      // One may only have lost a packet.
      if (stalled.length < 2 || lossesOf(subject).length > 0) return undefined
      const hosts = shortList([...new Set(stalled.map(({ on }) => on!))])
      const summary =
        `a filter on or in front of ${hosts} drops packets after the TCP handshake: ` +
        `connections from ${shortList(nodesOf(stalled))} to the Pods there open and then stall`
      return (hasLocalPolicy(subject) ? warn : fail)(summary, {
        fix: `on ${hosts}, see that the FORWARD chain accepts established connections; or look for a stateful firewall`,
      })
    },
  },
  {
    code: 'networkPolicy',
    check: 'answer',
    seen: 'an endpoint answers only its own node, and a NetworkPolicy selects its Pod',
    anchor: GUIDE.traffic,
    affects: ['node'],
    service: subject =>
      cutOff(subject, 'policy').map(one => {
        const policies = shortList(one.policies!)
        return severityOf(one, subject)(`${answersSome(one)}, and NetworkPolicy ${policies} limits who may connect`, {
          node: one.node,
          fix: policyAdvice(one.policies!, subject),
        })
      }),
  },
  {
    code: 'podAnswersOnlyItsNode',
    check: 'answer',
    seen: 'with `externalTrafficPolicy: Local`, an endpoint answers its own node, but neither clients nor other nodes',
    unless: 'a NetworkPolicy selects its Pod',
    anchor: GUIDE.traffic,
    affects: ['node'],
    service: subject =>
      cutOff(subject, 'local').map(one =>
        fail(`${one.place} answers its own node, but neither clients nor other nodes`, {
          node: one.node,
          fix: `run tcpdump -n -i any host ${one.address} on ${one.node} while you repeat this`,
          candidates: [
            {
              cause: `a firewall on ${one.node} drops what it should forward`,
              test: 'packets do not go on to the Pod',
            },
            NO_WAY_OUT,
          ],
        }),
      ),
  },
  {
    code: 'nodesCannotReachPods',
    check: 'answer',
    seen: 'one node reaches no endpoint on other nodes, or no other node reaches those on one node',
    unless: 'only one endpoint shows it',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service(subject) {
      const all = cutOff(subject, 'network')
      const worst = all.find(one => severityOf(one, subject) === fail) ?? all[0]
      if (worst === undefined) return undefined
      const involved = [...worst.unanswered, worst.node ?? '']
      // A node that is part of every broken path is where to look.
      const nodes = involved.filter(node =>
        all.every(one => one.node === node || one.unanswered.every(other => other === node)),
      )
      const where = nodes.length > 0 ? `between ${nodes[0]} and other nodes` : 'between the nodes'
      const summary = `the Pod network is broken ${where}: ${answersSome(worst)}`
      return severityOf(worst, subject)(summary, {
        nodes: nodes.slice(0, 1),
        evidence: all.map(one => `${answersSome(one)}: ${one.why}`),
        ...(unrouted(worst) ?? misrouted(worst) ?? aboutLost(worst)),
      })
    },
  },
  {
    code: 'endpointUnreachable',
    check: 'answer',
    seen: 'an endpoint answers some nodes, and not others',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service: subject =>
      cutOff(subject, 'unclear').map(one =>
        severityOf(one, subject)(`${answersSome(one)}: ${one.why}`, {
          node: one.node,
          ...(unrouted(one) ?? misrouted(one) ?? aboutUnclear(one, subject)),
        }),
      ),
  },
  {
    code: 'largePacketsToPodLost',
    check: 'large-packets',
    seen: 'an endpoint answers a short ping, and not one of the full MTU',
    anchor: GUIDE.traffic,
    service: subject =>
      testedIn(subject).flatMap(({ place, node, tried, unanswered }) => {
        const cut = tried.filter(({ loses }) => loses !== undefined)
        if (cut[0] === undefined || unanswered.length > 0 || lossesOf(subject).length > 0) return []
        const summary = `large packets are lost between ${nodesOf(cut).join(', ')} and ${place}: ${sizesOf(cut[0])}`
        const own = cut.find(({ from }) => from === node)
        const smaller = `its own node loses them too: give the Pod's interface the MTU of ${own?.interface}`
        return fail(summary, { node, fix: own?.interface === undefined ? mtuAdvice(subject) : smaller })
      }),
  },
  {
    check: 'answer',
    after: ['port', 'large-packets'],
    service(subject) {
      if (!subject.probes?.answers.length) return notProbed(subject)
      const all = testedIn(subject)
      if (all.length === 0 && untestedIn(subject).length > 0) return undefined
      if (all.length === 0)
        return skipped(endpointsOf(subject).length > 0 ? 'no endpoint could be tested' : 'there is no endpoint to test')
      const answer = all.length === 1 ? '1 endpoint answers' : `${all.length} endpoints answer`
      const tried = all.flatMap(one => one.tried)
      const unanswered = nodesOf(tried.filter(({ isOpen }) => !isOpen))
      const except = unanswered.length === 0 ? '' : `; ${unanswered.sort().join(', ')} cannot reach all of them`
      return pass(`${answer}, tested from ${nodesOf(tried).join(', ')}${except}`)
    },
  },
  {
    code: 'endpointsUntested',
    check: 'untested',
    seen: 'an endpoint is neither a Pod nor a node, so speakers do not connect to it',
    anchor: GUIDE.traffic,
    isSymptom: true,
    service(subject) {
      const addresses = untestedIn(subject)
      if (addresses.length === 0) return undefined
      const summary = `endpoints that are not known as Pods or nodes were not tested: ${excerpt(addresses.join(', '))}`
      const fix = 'if the nodes may connect to these addresses, run metallbctl diagnose with --any-endpoint'
      return unknown(summary, { fix })
    },
  },
])

/** Endpoints that answer only some nodes, by what the other endpoints and the NetworkPolicies say about the cause. */
function cutOff(subject: ServiceSubject, cause: 'policy' | 'local' | 'network' | 'unclear'): Tested[] {
  if (lossesOf(subject).some(({ series }) => series.kind === 'node')) return []
  const partial = testedIn(subject).filter(({ answered, unanswered }) => answered.length * unanswered.length > 0)
  // A NetworkPolicy cannot keep a Pod from its own node.
  const byPolicy = partial.filter(({ policies, answered, node }) => policies?.length && answered.join() === node)
  if (cause === 'policy') return byPolicy
  const rest = partial.filter(one => !byPolicy.includes(one))
  if (hasLocalPolicy(subject) || cause === 'local') return hasLocalPolicy(subject) && cause === 'local' ? rest : []
  const areSeveral = new Set(rest.map(({ address }) => address)).size > 1
  return areSeveral === (cause === 'network') ? rest : []
}

function answersSome({ place, node, answered, unanswered }: Tested): string {
  const names = answered.map(from => (from === node ? 'its own node' : from))
  return `${place} answers ${shortList(names)}, but not ${shortList(unanswered)}`
}

/** It hurts clients only if one of the nodes that they reach is cut off. */
function severityOf(
  { address, unanswered }: Tested,
  subject: ServiceSubject,
): (summary: string, details: Details) => Finding {
  if (hasLocalPolicy(subject)) return fail
  const passed = tracedIn(subject).flatMap(({ fates }) => fates.filter(({ end }) => end === 'passed'))
  const isCut = (node: string) =>
    unanswered.includes(node) && !passed.some(fate => fate.node === node && fate.to?.address === address)
  return announcingNodes(subject).some(isCut) ? fail : warn
}

/** If a node has not even sent a packet, the endpoint is not at fault. */
function unrouted({ address, node, tried }: Tested): Details | undefined {
  const lacking = tried.filter(({ hasNoRoute }) => hasNoRoute)
  const { from } = lacking.find(({ from }) => from === node) ?? lacking[0] ?? {}
  if (from === undefined) return undefined
  return { fix: `give ${from} a route to ${address}, which the CNI should do: ip route get ${address} fails there` }
}

/** Some networks do route Pods by the default gateway. A ping that returns shows that this one does. */
function misrouted({ address, node, tried }: Tested): Details | undefined {
  const lost = tried.find(({ defaultGateway, answersPing }) => defaultGateway !== undefined && !answersPing)
  if (lost === undefined || node === undefined) return undefined
  return {
    fix:
      `give ${lost.from} a route to the Pods of ${node}, which the CNI should do: ` +
      `it sends packets for ${address} to its default gateway ${lost.defaultGateway}`,
  }
}

function aboutLost({ address, port, node = 'its host', tried, unanswered: [from] }: Tested): Details {
  if (tried.some(({ answersPing }) => answersPing))
    return { fix: `pings pass, so look for a firewall rule against port ${port} on ${from} and ${node}` }
  return {
    fix: `run tcpdump -n -i any host ${address} on ${from} and ${node} while you repeat this`,
    candidates: [
      {
        cause: `a firewall on ${node} drops what it should forward, as the policy DROP of the FORWARD chain does`,
        test: `packets arrive on ${node}, and do not go on to the Pod`,
      },
      {
        cause: "the switch, hypervisor or cloud drops packets with Pods' addresses, or those of the CNI's tunnel",
        test: `they leave ${from}, and do not arrive`,
      },
      { cause: `the CNI has set up no route or tunnel on ${from}`, test: 'they do not leave it' },
    ],
  }
}

function aboutClosed(closed: Tested, all: readonly Tested[], { clues }: ServiceSubject): Details {
  const { pod, address, port, node, tried } = closed
  const name = pod === undefined ? 'the endpoint' : `Pod ${pod}`
  const sockets = `ss -lntu in ${name}`
  const working = all.filter(other => other.port === port && other.answered.length > 0)
  const own = tried.find(({ from }) => from === node)
  if (node !== undefined && own === undefined && tried.every(one => one.isRefused === false && !one.answersPing))
    return {
      fix: `look at ${node}, whose speaker cannot be queried either`,
      candidates: whyOutOfReach(node),
    }
  // A kernel refuses a port on which nobody listens.
  if (own?.isRefused === false)
    return {
      fix: `run ${sockets}, and nft list ruleset or iptables-save there`,
      candidates: [
        { cause: 'a firewall in the Pod drops the packets', test: 'it has a rule against them' },
        ...(own.answersPing
          ? [{ cause: 'the program hangs, and its queue of connections is full', test: 'Recv-Q is above Send-Q' }]
          : [
              { cause: "the Pod's interface is down, or has lost its address or route", test: 'ip route shows that' },
              { cause: `the Pod or ${node} has a wrong neighbor entry for the other`, test: 'ip neighbor shows one' },
            ]),
      ],
    }
  if (working.length > 0)
    return { fix: `other endpoints answer on port ${port}: read the log of ${name}, and give it a readiness probe` }
  const declared = (clues?.backends?.[pod ?? '']?.ports ?? []).map(({ containerPort }) => containerPort)
  if (declared.length > 0 && !declared.includes(port))
    return { fix: `change targetPort of the Service: it is ${port}, and ${name} declares ${declared.join(', ')}` }
  return {
    fix: `see whether ${name} listens on port ${port}`,
    candidates: [
      {
        cause: 'the targetPort or protocol of the Service is wrong',
        test: `${sockets} shows another port or protocol`,
      },
      address.includes(':')
        ? { cause: 'the program listens on IPv4 or localhost only', test: `${sockets} shows 0.0.0.0:${port} or [::1]` }
        : { cause: 'the program listens on localhost only', test: `${sockets} shows 127.0.0.1:${port}` },
      {
        cause: own?.isRefused
          ? 'a rule in the Pod rejects the packets, or redirects them to a sidecar that does not run'
          : 'the program hangs, or a firewall in the Pod drops packets',
        test: `${sockets} shows *:${port}`,
      },
    ],
  }
}

function aboutUnclear({ address, node, policies, unanswered }: Tested, subject: ServiceSubject): Details {
  const capture = `tcpdump -n -i any host ${address} on ${node ?? 'its host'}`
  const filter = policies === undefined ? 'a NetworkPolicy or a firewall' : 'a firewall'
  const hasWorkingPeer = testedIn(subject).some(other => other.node === node && other.unanswered.length === 0)
  if (hasWorkingPeer) return { fix: `other endpoints on that node answer: look for ${filter} in front of this one` }
  return {
    fix: `run ${capture} while you repeat this`,
    candidates: [
      {
        cause: `${unanswered[0]} has no working route or tunnel to the Pods of that node`,
        test: `no packet from ${unanswered[0]} arrives`,
      },
      { cause: `${filter} on that node drops the packets`, test: 'they arrive, and do not go on to the Pod' },
      NO_WAY_OUT,
    ],
  }
}
