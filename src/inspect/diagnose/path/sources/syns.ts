/** Single SYNs that nodes have sent to an announcing node, short and long. Only the sender sees what comes of them. */
import { endpointNodes, hasLocalPolicy, type PathFacts, sourceRanges } from '../../facts.ts'
import { mayAnnounce } from '../entry-nodes.ts'
import { type Observation, REPEATED } from '../model.ts'
import { withSourceDoubt } from '../policies.ts'

export function fromSyns(subject: PathFacts): Observation[] {
  return (subject.probes?.attempts ?? []).flatMap(({ answer, ...attempt }): Observation | [] => {
    const flow = {
      ...attempt,
      test: 'syn',
      sender: 'node',
      protocol: 'TCP',
      node: attempt.through,
      start: 'link',
      count: REPEATED,
    } as const
    if (attempt.loses !== undefined) return { ...flow, reached: 'data', missed: 'fullSize' }
    if (answer === 'accepted') return { ...flow, reached: 'clientReply' }
    // Only a node that announces has to forward, and with the policy Local only one that has an endpoint.
    const lacksEndpoint = hasLocalPolicy(subject) && !endpointNodes(subject).includes(attempt.through)
    if (sourceRanges(subject).length > 0 || lacksEndpoint || !mayAnnounce(attempt.through, subject)) return []
    const rejection = answer === 'refused' ? 'reset' : undefined
    return withSourceDoubt({ ...flow, reached: 'link', missed: 'clientReply', rejection }, subject)
  })
}
