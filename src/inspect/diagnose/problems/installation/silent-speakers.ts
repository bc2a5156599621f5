/** Problems of speakers whose Pods are ready, and that do not answer. */

import { seeDocs } from '../../../../core/text/manual.ts'
import { membersOf } from '../../../explain/index.ts'
import { podsOf } from '../../../source/index.ts'
import { apiServerAdvice } from '../../causes/advice.ts'
import { logEvidence, shortLine } from '../../causes/daemon-errors.ts'
import { listPods } from '../../causes/processes.ts'
import { errorsLoggedBy, namespaceOf, remedyOf, type ServiceFacts, speakerOn } from '../../facts.ts'
import { fail, quoted, unknown, warn } from '../../finding.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const SILENT_SPEAKERS = defineProblems([
  {
    code: 'noSpeakerAnswers',
    check: 'speakers',
    seen: 'nothing comes back from any speaker',
    isSymptom: true,
    cluster(gathered) {
      if (!areAllSilent(gathered)) return undefined
      // Queries go through the API server.
      const isSlow = gathered.clues?.slowApiServerMs !== undefined
      return (isSlow ? unknown : fail)('no speaker answers', {
        cause: quoted(gathered.answers.silent[0]!.error),
        reason: 'speakerSilent',
        isTimeout: true,
        fix: listPods(gathered.cluster),
      })
    },
  },
  {
    code: 'speakerLacksApiServer',
    check: 'speakers',
    seen: 'a ready speaker is silent or behind and logs failed API requests, or a speaker says that it is outdated',
    anchor: GUIDE.apiServer,
    affects: ['installation', 'configuration', 'membership', 'announcement', 'l2-answer'],
    isSymptom: true,
    cluster: ({ cluster, clues }) =>
      podsOf('speaker', cluster.pods).flatMap(({ metadata, spec: { nodeName: node = '' } = {} }) => {
        const said = errorsLoggedBy(metadata.name, clues)
        if (said.length === 0) return []
        return warn(`the speaker on ${node} learns of no changes from the API server`, {
          cause: shortLine(said.at(-1)!),
          node,
          evidence: logEvidence(said),
          fix: apiServerAdvice(node),
        })
      }),
  },
  {
    code: 'speakerHangs',
    check: 'speakers',
    seen: "a speaker answers at none of its ports, and the others do not hear it, while its node's kubelet answers",
    affects: ['installation', 'announcement'],
    cluster: ({ cluster, clues, answers: { views } }) =>
      (clues?.hung ?? [])
        .filter(node => views.length > 0 && views.every(({ speaker }) => speaker.members?.includes(node) === false))
        .map(node =>
          warn(`the speaker on ${node} hangs`, {
            cause: 'it answers neither at its ports nor other speakers, and its kubelet does',
            node,
            fix: `kubectl -n ${namespaceOf(cluster)} delete pod ${speakerOn(node, cluster)?.metadata.name}`,
          }),
        ),
  },
  {
    code: 'speakerSilent',
    check: 'speakers',
    seen: 'a speaker whose Pod is ready does not answer, or refuses the user',
    anchor: GUIDE.permissions,
    isSymptom: true,
    sparesTraffic: true,
    cluster(gathered) {
      const { absent } = membersOf(gathered.cluster)
      if (areAllSilent(gathered)) return undefined
      return gathered.answers.silent
        .filter(({ node }) => !absent.has(node))
        .map(({ node, error, isUnreachable, fix }) =>
          warn(`the speaker on ${node} cannot be queried`, {
            cause: quoted(error),
            node,
            reason: 'speakerSilent',
            isTimeout: isUnreachable,
            fix: fix ?? adviceOnSilence(node, isUnreachable),
          }),
        )
    },
    node: ({ name, cluster, state }) =>
      state instanceof Error && !membersOf(cluster).absent.has(name)
        ? unknown('its speaker cannot be queried', {
            cause: quoted(state.message),
            check: 'speaker',
            ...remedyOf(state),
          })
        : undefined,
  },
])

function adviceOnSilence(node: string, isUnreachable: boolean | undefined): string {
  if (isUnreachable) return `see whether ${node} is reachable, and read the log of its speaker`
  return seeDocs('docs/guide/troubleshooting.md#rbac-for-querying-speakers')
}

function areAllSilent({ cluster, answers: { views, silent } }: ServiceFacts): boolean {
  const { absent } = membersOf(cluster)
  const ready = silent.filter(({ node }) => !absent.has(node))
  return views.length === 0 && ready.length > 0 && ready.every(({ isUnreachable }) => isUnreachable)
}
