/** `metallbctl diagnose node`: what keeps one node from announcing and forwarding. */

import { parseNode } from '../../api/index.ts'
import { drainReason } from '../../core/announcement/index.ts'
import { formatReason } from '../../core/reason.ts'
import { EXCLUDE_LABEL } from '../../core/service.ts'
import type { ConfigStatus, NeighborState, NodeFacts, SpeakerView } from '../../speaker-api/index.ts'
import { type Cluster, membersOf, podsOf } from '../explain/index.ts'
import { adviceAgainst } from './advice.ts'
import { type Check, checksOf } from './check.ts'
import { type Diagnosis, diagnosisOf } from './diagnose.ts'
import { checkClients, checkForwarding } from './node.ts'
import { sessionCheck } from './peer-diagnosis.ts'
import { expectedOn } from './placement.ts'

/** What a speaker says about itself. */
export interface SpeakerFacts {
  readonly node: string
  readonly speaker: SpeakerView
  readonly configuration: ConfigStatus
  readonly bgp: { readonly neighbors: readonly NeighborState[] }
}

export interface NodeSubject {
  readonly name: string
  readonly cluster: Cluster
  /** Its speaker's answer, or why there is none. */
  readonly state?: SpeakerFacts | Error
  readonly facts?: NodeFacts | Error
}

const installation = checksOf('installation')
const configuration = checksOf('configuration')
const announcement = checksOf('announcement')
const node = checksOf('node')

export function diagnoseNode(subject: NodeSubject): Diagnosis {
  const { name, cluster } = subject
  const checks = [...checkSpeaker(subject), ...checkEligible(subject), ...checkState(subject), ...checkKernel(subject)]
  return diagnosisOf(`Node ${name}`, checks, cluster.unread)
}

function checkSpeaker({ name, cluster, state }: NodeSubject): Check[] {
  const reason = membersOf(cluster).absent.get(name)
  if (reason !== undefined)
    return [
      installation.fail('speaker', {
        summary: `its speaker is not working: ${formatReason(reason)}`,
        reason: reason.code,
        fix: adviceAgainst('memberMissing'),
      }),
    ]
  const runs = podsOf('speaker', cluster.pods).some(({ spec }) => spec?.nodeName === name)
  if (!runs) {
    const meant = expectedOn(cluster).includes(name)
    const summary = meant
      ? 'no speaker runs on it'
      : 'no speaker runs on it, because nodeSelector or tolerations of the speakers exclude it'
    return [
      (meant ? installation.fail : installation.warn)('speaker', { summary, fix: adviceAgainst('memberMissing') }),
    ]
  }
  if (state instanceof Error) return [installation.unknown('speaker', `its speaker cannot be asked: ${state.message}`)]
  const waiting = state?.speaker.waiting
  if (waiting !== undefined)
    return [
      installation.fail('speaker', {
        summary: `its speaker announces nothing yet: ${waiting}`,
        fix: 'read the log of the speaker',
      }),
    ]
  return [installation.pass('speaker', 'its speaker runs')]
}

/** What excludes the node from announcing anything. */
function checkEligible({ name, cluster, state }: NodeSubject): Check[] {
  const resource = cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
  const view = state instanceof Error ? undefined : state?.speaker
  const found: Check[] = []
  const excluded = (code: string, summary: string) =>
    found.push(announcement.fail('eligible', { summary, reason: code, fix: adviceAgainst(code) }))
  if (resource !== undefined) {
    const parsed = parseNode(resource)
    const { labels, networkUnavailable } = parsed
    if (labels[EXCLUDE_LABEL] !== undefined && !view?.options.ignoreExcludeLb)
      excluded('nodeLabeledExcludeBalancers', `it announces nothing, because it has the label ${EXCLUDE_LABEL}`)
    if (networkUnavailable)
      excluded('nodeNetworkUnavailable', 'it announces nothing, because its condition NetworkUnavailable is true')
    if (drainReason(parsed, view?.options ?? {}) !== undefined)
      found.push(announcement.warn('eligible', 'it is drained, so it announces only what no other node can'))
  }
  if (view?.notForwarding) excluded(view.notForwarding.code, view.notForwarding.message)
  if (view?.minority)
    excluded(
      'minorityPartition',
      `its speaker sees ${view.minority.seen} of ${view.minority.expected} speakers, which is not a majority`,
    )
  if (view?.held.includes(name))
    found.push(announcement.warn('eligible', 'it came back a short time ago, and takes addresses later (--hold-down)'))
  const others = [...(membersOf(cluster).nodes ?? [])].filter(
    other => view?.members !== undefined && !view.members.includes(other),
  )
  if (others.length > 0)
    found.push(
      announcement.fail('members', {
        summary: `its speaker does not see those on ${others.join(', ')}`,
        fix: adviceAgainst('memberMissing'),
      }),
    )
  return found.length > 0 ? found : [announcement.pass('eligible', 'it may announce Services')]
}

function checkState({ state }: NodeSubject): Check[] {
  if (state === undefined || state instanceof Error) return []
  const { refused, differs } = state.configuration
  const fix = 'metallbctl diagnose config'
  const inForce =
    refused !== undefined
      ? configuration.fail('in-force', { summary: `it refuses the newest configuration: ${refused}`, fix })
      : differs.length > 0
        ? configuration.warn('in-force', { summary: 'it does not use the newest configuration yet', evidence: differs })
        : configuration.pass('in-force', 'it uses the newest configuration')
  return [inForce, ...state.bgp.neighbors.map(neighbor => sessionCheck(state.node, neighbor))]
}

function checkKernel({ facts }: NodeSubject): Check[] {
  if (facts === undefined) return []
  if (facts instanceof Error)
    return [node.unknown('forwarding', `its speaker cannot be asked about the kernel: ${facts.message}`)]
  const found = [...checkForwarding(facts), ...checkClients(facts, undefined)]
  const names = facts.interfaces.map(({ name, carrier }) => `${name}${carrier ? '' : ' (no carrier)'}`)
  return found.length > 0
    ? found
    : [node.pass('forwarding', `it accepts packets of clients on ${names.join(', ')}, and forwards them`)]
}
