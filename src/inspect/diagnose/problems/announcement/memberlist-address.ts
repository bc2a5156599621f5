/** Finds speakers whose node no longer has the address that memberlist is bound to. */
import type { PodResource } from '../../../../api/index.ts'
import { podsOf, settingOf } from '../../../source/index.ts'
import { adviceAgainst } from '../../causes/advice.ts'
import type { Evidence } from '../../evidence.ts'
import { lacksHostNetwork, type ServiceSubject, speakerOn, stateOf } from '../../facts.ts'
import { type Finding, fail, warn } from '../../finding.ts'
import { defineProblems, GUIDE } from '../../problem.ts'

export const MEMBERLIST_ADDRESS = defineProblems([
  {
    code: 'memberlistAddressLost',
    check: 'members',
    seen: 'a speaker reports the loss of its memberlist address, or is not seen and its Node has another one',
    anchor: GUIDE.layer2,
    affects: ['installation', 'membership'],
    service: subject => podsOf('speaker', subject.cluster.pods).flatMap(pod => findingAbout(pod, subject) ?? []),
    node(subject) {
      const pod = speakerOn(subject.name, subject.cluster)
      const address = stateOf(subject)?.lostAddress ?? (pod && lostByEvents(pod, subject.clues))
      if (address === undefined) return undefined
      return fail('its speaker is cut off from the others', {
        cause: `the node has lost its memberlist address ${address}`,
        fix: adviceAgainst('memberlistAddressLost'),
      })
    },
  },
])

function findingAbout(pod: PodResource, { cluster, clues, answers: { views } }: ServiceSubject): Finding | undefined {
  const node = pod.spec?.nodeName ?? ''
  const cutOff = `the speaker on ${node} is cut off from the others`
  const view = views.find(one => one.node === node)
  // A finding with a node explains only that node's problems, such as its silence. Two owners concern several nodes.
  const scope = view === undefined ? node : undefined
  const lost = view?.lostAddress ?? lostByEvents(pod, clues)
  if (lost !== undefined)
    return warn(cutOff, {
      cause: `the node has lost its memberlist address ${lost}`,
      node: scope,
      fix: adviceAgainst('memberlistAddressLost'),
    })
  // A speaker that cannot be queried, such as upstream's, does not report the lost address.
  if (!views.some(({ speaker }) => speaker.members?.includes(node) === false)) return undefined
  const { podIP } = pod.status ?? {}
  const addresses = cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === node)?.status?.addresses ?? []
  const current = addresses.find(({ type }) => type === 'InternalIP')?.address
  if (!podIP || !current || lacksHostNetwork(pod) || addresses.some(({ address }) => address === podIP))
    return undefined
  return warn(cutOff, {
    cause: `its memberlist address is ${podIP}, and its Node has ${current}`,
    node: scope,
    fix: `kubectl -n ${pod.metadata.namespace} delete pod ${pod.metadata.name}`,
  })
}

function lostByEvents(pod: PodResource, clues: Evidence | undefined): string | undefined {
  if (!clues?.withoutAddress?.includes(pod.metadata.name)) return undefined
  return settingOf(pod, 'ml-bindaddr', 'METALLB_ML_BIND_ADDR') ?? pod.status?.podIP
}
