/** The possible causes of a loss at each hop. The more hops a loss spans, the more causes remain. */
import { shortList } from '../../../core/text/words.ts'
import { hasLocalPolicy, type PathFacts, probeOn } from '../facts.ts'
import type { Candidate } from '../finding.ts'
import { isSporadic } from './locate.ts'
import { endpointsBehind, RULES } from './losses.ts'
import { HOPS, type Hop, indexOf, type Loss, mayEndAt } from './model.ts'
import { policiesAgainst } from './policies.ts'
import { closedBehind, type Tested, testedBy, testedIn } from './tested-endpoints.ts'

/**
 * Classifies a loss that may be at several hops, as with eBPF or a speaker that does not trace. Undefined for any
 * other loss, and if its endpoint answers nobody.
 */
export function wideKindOf(loss: Loss, subject: PathFacts) {
  const { test, end, reached, through } = loss
  const isWide =
    test === 'trace' ? end === 'unknown' && !isSporadic(loss) : ['syn', 'proxy', 'remote', 'local'].includes(test)
  if (!isWide || indexOf(reached) >= indexOf('clientReply') || closedBehind(loss, subject).length > 0) return undefined
  if (test === 'proxy') return loss.rejection === 'prohibited' ? 'prohibited' : 'proxy'
  const [first, ...others] = cutOffBehind(loss, subject)
  if (first === undefined) return probeOn(through, subject) ? 'entry' : 'silent'
  // A NetworkPolicy cannot keep a Pod from its own node.
  if (first.answered.join() === first.node && subject.clues?.backends?.[first.pod ?? '']?.policies?.length)
    return 'policy'
  if (hasLocalPolicy(subject)) return 'local'
  return others.some(({ address }) => address !== first.address) ? 'network' : 'endpoint'
}

/** The endpoints of the lost flows that answer some nodes, and not others. */
export function cutOffBehind({ all, through, start }: Loss, subject: PathFacts): Tested[] {
  const local = testedIn(subject).filter(({ node }) => hasLocalPolicy(subject) && node === through)
  return (start === 'link' ? local : testedBy(all, subject)).filter(
    endpoint => endpoint.answered.length * endpoint.unanswered.length > 0,
  )
}

/** The name of the program that forwards Services on the node. */
export function proxyName(node: string, { probes }: PathFacts): string {
  return probes?.bypassed?.includes(node) ? "the CNI's eBPF data path" : 'kube-proxy'
}

export function suspectsOf(loss: Loss, subject: PathFacts): Candidate[] {
  const { through = loss.from, address, port, rejection } = loss
  const host = endpointsBehind(loss, subject).find(({ node }) => node !== through)?.node
  const verb = rejection ? 'rejects' : 'drops'
  const isBypassed = subject.probes?.bypassed?.includes(through)
  const isTranslating = probeOn(through, subject)?.connections.some(({ to, isOpen }) => to === 'address' && isOpen)
  const suspects: Partial<Record<Hop, (Candidate | false | undefined)[]>> = {
    node: [
      { cause: `the switch, hypervisor or cloud ${verb} packets to ${address}`, test: `none arrives on ${through}` },
    ],
    forwarded: [
      isBypassed && {
        cause: `the CNI's eBPF data path on ${through} ${verb} them`,
        test: "the CNI's monitor or log shows that",
      },
      { cause: `a firewall on ${through} ${verb} them`, test: 'they arrive, and do not go on' },
      port !== undefined &&
        !isBypassed &&
        (isTranslating
          ? {
              cause: `another rule takes port ${port} before kube-proxy (a hostPort, NOTRACK)`,
              test: `${RULES} has one`,
            }
          : { cause: `kube-proxy on ${through} has no rule for them`, test: `${RULES} lacks the address` }),
    ],
    podNode: [
      host !== undefined && {
        cause: `the CNI's route or tunnel from ${through} to ${host} is broken`,
        test: `none arrives on ${host}`,
      },
    ],
    pod: [
      host !== undefined && {
        cause: `a firewall on ${host} ${verb} them in the FORWARD chain`,
        test: 'they do not go on to the Pod',
      },
    ],
    podReply: [
      { cause: 'the Pod has no route back, or filters by source', test: 'they reach it, and no reply leaves' },
    ],
    clientReply: [
      !rejection && {
        cause: `protection against spoofing drops replies from ${address}`,
        test: `they leave ${through}`,
      },
    ],
  }
  // If it is not known whether clients suffer, the likeliest cause is a Pod that treats the nodes differently.
  const unseen = [...new Set<Hop>(loss.status === 'unknown' ? ['podReply', ...HOPS] : HOPS)]
    .filter(hop => mayEndAt(loss, hop))
    .flatMap(hop => suspects[hop] ?? [])
    .flatMap(suspect => suspect || [])
  return [...closedPolicies(loss, subject), ...unseen]
}

/** Unlike the other suspects, a NetworkPolicy is known to exist, so it comes first. */
function closedPolicies(loss: Loss, subject: PathFacts): Candidate[] {
  // If the endpoints answer only some nodes, `wideKindOf` has already weighed the policy.
  if (!mayEndAt(loss, 'pod') || cutOffBehind(loss, subject).length > 0) return []
  const policies = policiesAgainst(endpointsBehind(loss, subject), loss, subject)
  if (policies.length === 0) return []
  const test = "it allows neither their addresses nor the nodes'"
  return [{ cause: `NetworkPolicy ${shortList(policies)} does not let clients in`, test }]
}

export function whyOutOfReach(node: string): Candidate[] {
  return [
    { cause: `${node} is down, or its link or switch port is`, test: 'it does not answer arping' },
    { cause: `a firewall on ${node} drops the packets`, test: 'tcpdump there shows them' },
    { cause: `${node} has lost its routes or its address`, test: 'ip route shows that' },
  ]
}
