/** Packets that nodes have sent to their BGP routers, which should forward them to an announcing node. */
import { layer2Nodes, type PathFacts, sourceRanges } from '../../facts.ts'
import { type Observation, REPEATED } from '../model.ts'

const FLOW = { test: 'router', sender: 'node', through: undefined, start: 'router' } as const

export function fromRouters(subject: PathFacts): Observation[] {
  const { traced = [], viaRouters = [] } = subject.probes ?? {}
  const followed = traced.flatMap(({ kind, fates, ...series }) =>
    fates
      .filter(({ end }) => kind === 'router' && end !== 'unknown')
      .map(
        (ending): Observation =>
          ending.end === 'passed'
            ? { ...series, ...ending, ...FLOW, reached: 'node' }
            : { ...series, ...ending, ...FLOW, node: undefined, reached: 'router', missed: 'node' },
      ),
  )
  const answered = (followed.length > 0 || sourceRanges(subject).length > 0 ? [] : viaRouters).map(
    ({ answer, ...attempt }): Observation =>
      answer === 'accepted' || answer === 'returned'
        ? { ...attempt, ...FLOW, count: REPEATED, reached: 'node' }
        : { ...attempt, ...FLOW, count: REPEATED, reached: 'router', missed: 'clientReply' },
  )
  return [...followed, ...answered].map((flow, _, all) => ({ ...flow, doubt: doubtAbout(flow, all, subject) }))
}

/** A route server forwards nothing, and a firewall may treat nodes differently. A missing route is missing for all. */
function doubtAbout(
  { address, via }: Observation,
  all: readonly Observation[],
  subject: PathFacts,
): Observation['doubt'] {
  const alike = all.filter(flow => flow.address === address)
  if (layer2Nodes(subject).length > 0 || alike.some(({ missed }) => !missed))
    return subject.client === undefined ? 'notNeeded' : 'notRepresentative'
  return alike.some(flow => flow.via === via && flow.rejection === 'noRoute') ? undefined : 'notRepresentative'
}
