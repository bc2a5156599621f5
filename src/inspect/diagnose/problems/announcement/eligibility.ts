/** Problems that keep one node from announcing. */

import { parseNode } from '../../../../api/index.ts'
import {
  drainReason,
  nodesNotForwarding,
  notForwarding,
  objections,
  whyIgnored,
} from '../../../../core/announcement/index.ts'
import { EXCLUDE_LABEL } from '../../../../core/kubernetes/service.ts'
import type { Reason, ReasonCode } from '../../../../core/reasons/reason.ts'
import type { ServiceView } from '../../../../speaker-api/index.ts'
import { speakerOptions } from '../../../source/index.ts'
import { adviceAgainst } from '../../causes/advice.ts'
import { LABELS_AND_CONDITIONS } from '../../causes/refusal.ts'
import { type NodeSubject, stateOf } from '../../facts.ts'
import { type Finding, fail, pass, unknown, warn } from '../../finding.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const ELIGIBILITY = defineProblems([
  {
    code: 'speakerWaits',
    check: 'decides',
    seen: 'a speaker says what it waits for',
    anchor: GUIDE.running,
    isSymptom: true,
    stage: 'membership',
    affects: ['installation'],
    service: ({ answers: { views } }) =>
      views.flatMap(({ node, speaker: { waiting } }) =>
        waiting === undefined ? [] : warn(`the speaker on ${node} announces nothing yet`, { cause: waiting, node }),
      ),
    node(subject) {
      const waiting = stateOf(subject)?.speaker.waiting
      if (waiting === undefined) return undefined
      return fail('its speaker announces nothing yet', { cause: waiting, fix: adviceAgainst('speakerWaits') })
    },
  },
  {
    code: 'nodeExcluded',
    check: 'eligible',
    seen: `a node has the label \`${EXCLUDE_LABEL}\`, or the condition NetworkUnavailable`,
    node(subject) {
      const { node, options } = nodeOf(subject)
      const excluded = node === undefined ? [] : objections(node, options)
      return excluded.map(({ code }) =>
        fail('it announces nothing', { cause: `it has ${LABELS_AND_CONDITIONS[code]}`, ...because(code) }),
      )
    },
  },
  {
    code: 'nodeDrained',
    check: 'eligible',
    seen: 'a node has the label `metallb.io/drain`, or is cordoned',
    node(subject) {
      const { node, options } = nodeOf(subject)
      if (node === undefined || drainReason(node, options) === undefined) return undefined
      const view = stateOf(subject)?.speaker
      const { members, reports = {} } = view ?? {}
      const limitation =
        view &&
        whyIgnored('isNotDrained', { members: members && new Set(members), reports: new Map(Object.entries(reports)) })
      const effect = limitation
        ? `but layer 2 ignores that, because ${limitation}`
        : 'so it answers only for addresses that no other node can take, and asks routers to prefer other nodes'
      return warn(`it is drained, ${effect}`, { reason: 'nodeDrained' })
    },
  },
  {
    code: 'kubeProxyUnhealthy',
    check: 'eligible',
    seen: "kube-proxy's health check fails on a node, or its speaker waits for the rules that keep connections",
    anchor: GUIDE.traffic,
    service: ({ answers: { views } }) => unhealthyProxies(views),
    node(subject) {
      const reason = stateOf(subject)?.speaker.notForwarding
      return reason && fail(reason.message, because(reason.code, reason.fix))
    },
  },
  {
    code: 'inMinority',
    check: 'eligible',
    seen: 'a speaker with `--require-majority` sees too few others',
    isSymptom: true,
    stage: 'membership',
    node(subject) {
      const minority = stateOf(subject)?.speaker.minority
      if (minority === undefined) return undefined
      return fail(
        `its speaker sees ${minority.seen} of ${minority.expected} speakers, which is not a majority`,
        because('minorityPartition'),
      )
    },
  },
  {
    code: 'heldDown',
    check: 'eligible',
    seen: 'a node came back within `--hold-down`',
    node: subject =>
      stateOf(subject)?.speaker.held.includes(subject.name)
        ? warn('it came back a short time ago, and takes addresses later (--hold-down)')
        : undefined,
  },
  {
    check: 'eligible',
    after: ['members', 'decides'],
    node(subject) {
      if (nodeOf(subject).node === undefined) return unknown('you may not read its Node object')
      return pass(stateOf(subject) ? 'it may announce Services' : 'its Node object does not keep it from announcing')
    },
  },
])

function because(reason: ReasonCode, fix = adviceAgainst(reason)) {
  return { reason, fix }
}

/** The Node, and the flags of its speaker. */
function nodeOf(subject: NodeSubject) {
  const { name, cluster } = subject
  const resource = cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
  const pods = cluster.pods?.filter(({ spec }) => spec?.nodeName === name)
  return { node: resource && parseNode(resource), options: stateOf(subject)?.speaker.options ?? speakerOptions(pods) }
}

export function unhealthyProxies(views: readonly ServiceView[]): Finding[] {
  // Without kube-proxy's rules a speaker may lose the API server, and then cannot be queried. The other speakers
  // still know its report.
  const reasons = new Map<string, Reason>()
  for (const { speaker } of views)
    for (const node of nodesNotForwarding(new Map(Object.entries(speaker.reports ?? {}))))
      reasons.set(node, notForwarding(node))
  for (const { node, speaker } of views) if (speaker.notForwarding) reasons.set(node, speaker.notForwarding)
  return [...reasons].map(([node, { code, message, fix }]) =>
    warn(message, { check: 'kube-proxy', node, ...because(code, fix) }),
  )
}
