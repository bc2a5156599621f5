/** Problems of a Service that no node announces. */
import type { ReasonCode } from '../../../../core/reasons/reason.ts'
import { counted, shortList } from '../../../../core/text/words.ts'
import { needsLayer2In, ONLY_ROUTED, unreachedInSubnet, whyIdle } from '../../../explain/index.ts'
import { limitedToNodes, notInForce, whyNoInterface, whyNotSelected } from '../../causes/advertisements.ts'
import { adviceAgainst } from '../../causes/advice.ts'
import { LACKS, type Lack, lackOfEndpoints } from '../../causes/no-endpoints.ts'
import { podTroubleOf } from '../../causes/pod-trouble.ts'
import { runningOn } from '../../causes/processes.ts'
import {
  causesIn,
  LABELS_AND_CONDITIONS,
  NOT_SELECTED,
  PROTOCOLS,
  type Refusal,
  refusalOf,
} from '../../causes/refusal.ts'
import {
  addressesOf,
  announcersIn,
  type Decision,
  decisionsOf,
  endpointNodes,
  isUndecidable,
  layer2Nodes,
  noAnnouncer,
  type ServiceSubject,
  unconfirmed,
} from '../../facts.ts'
import { type Details, type Fault, type Finding, fail, pass, skipped, unknown, warn } from '../../finding.ts'
import { defineProblems, type Problem } from '../../problem.ts'

export const ANNOUNCEMENT = defineProblems([
  ...(Object.keys(LACKS) as Lack[]).map(
    (code): Problem<Lack> => ({
      code,
      check: 'announced',
      seen: LACKS[code].seen,
      service: subject =>
        lackOf(subject) === code ? { ...LACKS[code].describe(subject), reason: 'noEndpoints' } : undefined,
    }),
  ),
  {
    code: 'endpointsOnOtherNodes',
    check: 'announced',
    seen: 'with `externalTrafficPolicy: Local`, the advertisements select only nodes without an endpoint',
    service(subject) {
      const { selected, passedOver } = apartIn(subject) ?? {}
      if (selected === undefined) return undefined
      const name = limitedToNodes(subject) ?? 'the advertisement'
      return nobody('noLocalEndpoints', {
        cause: `with externalTrafficPolicy Local only ${passedOver} could, and ${name} selects ${selected}`,
        fix: `let spec.nodeSelectors of ${name} select ${passedOver}, or run a Pod on ${selected}`,
      })
    },
  },
  {
    code: 'notAdvertised',
    check: 'announced',
    seen: 'no advertisement selects the pool, the Service and a node',
    isSymptom: true,
    stage: 'advertisement',
    service(subject) {
      const refusal = refusalOf(subject)
      if (refusal === undefined || !isUnadvertised(refusal, subject)) return undefined
      return nobody(refusal.code === 'notOwner' ? refusal.code : 'noMatchingAdvertisement', {
        cause: refusal.text,
        nodes: refusal.nodes,
        fix: adviceAgainst('noMatchingAdvertisement'),
        ...(notInForce(subject) ?? whyNotSelected(subject)),
      })
    },
  },
  {
    code: 'notAnnounced',
    check: 'announced',
    seen: 'every node has a reason against announcing: a label, a condition, no local endpoint, no such interface',
    isSymptom: true,
    service(subject) {
      const refusal = refusalOf(subject)
      if (refusal === undefined || isUnadvertised(refusal, subject) || lackOf(subject) || apartIn(subject))
        return undefined
      const { text, code, nodes, evidence } = refusal
      const unready = code === 'noLocalEndpoints' ? unreadyOn(nodes, subject) : undefined
      if (unready !== undefined) return unready
      const lacksInterface = code === 'noUsableInterface' || code === 'announceFailed'
      const found = lacksInterface
        ? whyNoInterface(nodes[0]!, subject, refusal.reason.cause)
        : whyNodesRefuse(refusal, subject)
      return nobody(code, {
        cause: text,
        nodes,
        evidence,
        fix: adviceAgainst(code),
        isTimeout: code === 'noIPAllocated',
        ...found,
      })
    },
  },
  {
    check: 'announced',
    after: ['owners'],
    service(subject) {
      const [layer2, bgp] = [decisionsOf(subject, 'layer2'), decisionsOf(subject, 'bgp')]
      const isAnnounced = announcersIn([...layer2, ...bgp]).length > 0
      if (subject.explained?.allocation.addresses.length === 0 && !isAnnounced)
        return skipped('there is no address to announce')
      if (isUndecidable(subject)) return byStatus(subject)
      if (subject.cluster.pods && runningOn(subject).length === 0) return skipped('no speaker could announce it')
      return isAnnounced
        ? announced(subject, layer2, bgp)
        : unknown('it is not known whether a node announces the Service')
    },
  },
  {
    code: 'onlyRouted',
    check: 'on-link',
    seen: "the address is in the nodes' own subnet, only BGP announces it, and nobody answers ARP or NDP for it",
    affects: ['client'],
    service(subject) {
      const { answers = [] } = subject.probes ?? {}
      if (layer2Nodes(subject).length > 0 || announcersIn(decisionsOf(subject, 'bgp')).length === 0) return undefined
      const asked = answers.flatMap(({ neighbors }) => neighbors).filter(({ onLink }) => onLink)
      const ip = answers.length > 0 ? asked[0]?.ip : addressesOf(subject).find(needsLayer2In(subject.cluster))
      if (ip === undefined || asked.some(request => request.answers.length > 0)) return undefined
      const isNear = answers.some(({ reach = [] }) => reach.some(({ to, gateway }) => to === 'client' && !gateway))
      return (isNear ? fail : warn)(unreachedInSubnet(ip), ONLY_ROUTED)
    },
  },
  {
    code: 'statusDiffers',
    check: 'status',
    seen: 'the ServiceL2Status names a node that does not announce; it may be a moment behind',
    service({ explained }) {
      if (explained === undefined) return undefined
      const { reported, layer2 } = explained
      const { nodes, summary } = layer2.announcers
      if (reported.length === 0 || reported.some(node => nodes.includes(node))) return undefined
      return warn(`ServiceL2Status names ${reported.join(', ')}, but`, { cause: summary })
    },
  },
])

function nobody(reason: ReasonCode, details: Details): Finding {
  return fail('no node announces the Service', { reason, ...details })
}

/** A speaker that does not know its advertisement yet may be the one that the others leave the address to. */
function isUnadvertised({ code }: Refusal, subject: ServiceSubject): boolean {
  return NOT_SELECTED.includes(code) || (!lackOf(subject) && notInForce(subject) !== undefined)
}

/** The nodes that advertisements select and the nodes with endpoints, if no node is in both groups. */
function apartIn(subject: ServiceSubject): { selected: string; passedOver: string } | undefined {
  const nodes = endpointNodes(subject)
  const causes = PROTOCOLS.flatMap(protocol => causesIn(subject, protocol))
  const own = causes.filter(({ node }) => nodes.includes(node))
  const lacking = causes.filter(({ code }) => code === 'noLocalEndpoints')
  const selected = new Set(lacking.map(({ node }) => node))
  if (refusalOf(subject) === undefined || selected.size === 0 || own.length === 0) return undefined
  if (!own.every(({ code }) => NOT_SELECTED.includes(code)) || notInForce(subject)) return undefined
  return { selected: shortList([...selected]), passedOver: shortList(nodes) }
}

/** If a label or a condition is the cause: the nodes that have it, and what keeps the others from announcing. */
function whyNodesRefuse({ code, nodes, others }: Refusal, subject: ServiceSubject): Fault | undefined {
  if (!Object.hasOwn(LABELS_AND_CONDITIONS, code)) return undefined
  const names = shortList(nodes)
  const cause = `${nodes.length === 1 ? `Node ${names} has` : `Nodes ${names} have`} ${LABELS_AND_CONDITIONS[code]}`
  const fix = code === 'nodeNetworkUnavailable' ? adviceOnCondition(nodes[0]!, subject) : adviceAgainst(code)
  if (others.includes('noLocalEndpoints'))
    return {
      cause: `${cause}, and no other node has an endpoint`,
      fix: `run a Pod on another node, or set externalTrafficPolicy to Cluster, or ${fix}`,
    }
  const limited = others.length > 0 ? limitedToNodes(subject) : undefined
  if (limited === undefined) return { cause: cause, fix }
  return {
    cause: `${cause}, and ${limited} selects no other`,
    fix: `let spec.nodeSelectors of ${limited} select another node, or ${fix}`,
  }
}

function adviceOnCondition(name: string, { cluster }: ServiceSubject): string {
  const node = cluster.snapshot.nodes?.find(({ metadata }) => metadata.name === name)
  const { reason = 'NetworkUnavailable' } =
    node?.status?.conditions?.find(({ type }) => type === 'NetworkUnavailable') ?? {}
  return `repair the CNI, which reports ${reason}; if a former CNI has left the condition, remove it from the Node`
}

/** With policy Local, a Pod that is ready on a node that may not announce does not help. */
function unreadyOn(nodes: readonly string[], subject: ServiceSubject): Finding | undefined {
  const pod = subject.cluster.backends?.find(
    backend => whyIdle(backend) !== undefined && nodes.includes(backend.spec?.nodeName ?? ''),
  )
  if (pod === undefined) return undefined
  return fail(`with externalTrafficPolicy Local only ${pod.spec!.nodeName} may announce the Service`, {
    reason: 'noLocalEndpoints',
    ...podTroubleOf(pod, subject),
  })
}

function byStatus(subject: ServiceSubject): Finding {
  const { reported = [] } = subject.explained ?? {}
  if (reported.length === 0) return noAnnouncer(subject)
  return pass(`its ServiceL2Status says that ${reported.join(', ')} announces it`)
}

function announced(subject: ServiceSubject, layer2: readonly Decision[], bgp: readonly Decision[]): Finding {
  const [owners, routed] = [announcersIn(layer2), announcersIn(bgp)]
  const how = [
    ...(owners.length > 0 ? [`by layer 2 from ${owners.join(', ')}`] : []),
    ...(routed.length > 0 ? [`by BGP from ${routed.length} of ${counted(bgp.length, 'node')}`] : []),
  ].join(', and ')
  const refusals = routed.length > 0 ? causesIn(subject, 'bgp') : []
  const evidence = refusals.map(({ node, text }) => `${node} does not: ${text}`)
  if ([...layer2, ...bgp].some(({ announces, by }) => announces && by === 'speaker'))
    return pass(`announced ${how}`, { evidence })
  if (owners.some(node => subject.explained?.reported.includes(node)))
    return pass(`announced ${how}, as its ServiceL2Status says`, { evidence })
  return subject.answers.silent.length > 0
    ? unconfirmed(`it should be announced ${how}, but no speaker confirms that`, subject, { evidence })
    : pass(`announced ${how} (calculated, no speaker was queried)`, { evidence })
}

/** What a Service lacks that is not announced for want of an endpoint. */
function lackOf(subject: ServiceSubject): Lack | undefined {
  const { code } = refusalOf(subject) ?? {}
  if (code === 'noLocalEndpoints' && endpointNodes(subject).length === 0) return 'endpointsWithoutNode'
  return code === 'noEndpoints' ? lackOfEndpoints(subject) : undefined
}
