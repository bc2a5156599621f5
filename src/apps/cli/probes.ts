/** Asks speakers to test the path to a Service, or to find out who has an address. */
import type { Access } from '../../adapters/kube/index.ts'
import type { NodeResource, PodResource } from '../../api/index.ts'
import type { ClientAnswer, NeighborAnswer, NodeFacts, ProbeAnswer } from '../../control/speaker/probe/index.ts'
import {
  type Attempt,
  type ClientRoute,
  clientRoutes,
  type Probes,
  probersFor,
  unansweredIn,
} from '../../inspect/diagnose/index.ts'
import type { Answers } from '../../inspect/explain/index.ts'
import { KubeError } from '../../ports/index.ts'
import { type AddressProbe, PROBE_PATH } from '../speaker/probe.ts'
import { type Check, count, fields, flag, list, map, optional, text } from './shape.ts'
import type { SpeakerTrust } from './speaker-request.ts'
import { askSpeakers, type SpeakerAnswer } from './speakers.ts'

const neighbors = list(
  fields<NeighborAnswer>({
    ip: text,
    interface: text,
    onLink: flag,
    reserved: optional(text),
    answers: list(fields<NeighborAnswer['answers'][number]>({ mac: text, node: optional(text) })),
  }),
)

const interfaces = list(
  fields<ProbeAnswer['interfaces'][number]>({
    ...{ name: text, mac: optional(text), carrier: flag },
    ...{ rpFilter: count, isForwarding: flag, isDeaf: flag },
  }),
)
const clients = list(
  fields<ProbeAnswer['clients'][number]>({ client: text, interface: text, isAccepted: flag, back: optional(text) }),
)

const tracked = fields<NonNullable<ProbeAnswer['tracked']>>({ count, most: count })
const probeAnswer: Check = fields<ProbeAnswer>({
  tracked: optional(tracked),
  untested: optional(list(text)),
  node: text,
  neighbors,
  requests: map(count),
  interfaces,
  clients,
  connections: list(
    fields<ProbeAnswer['connections'][number]>({
      ...{ address: text, port: count, to: text, on: optional(text) },
      ...{ protocol: optional(text), isOpen: flag, why: optional(text), loses: optional(count) },
    }),
  ),
})

const facts: Check = fields<NodeFacts>({ node: text, interfaces, clients })
const addressProbe: Check = fields<AddressProbe>({ node: text, neighbors, requests: map(count) })

const clientAnswer: Check = fields<ClientAnswer>({
  node: text,
  attempts: list(
    fields<ClientAnswer['attempts'][number]>({
      ...{ via: text, address: text, port: count, answer: text, loses: optional(count) },
    }),
  ),
})

interface Asking {
  readonly pods: readonly PodResource[]
  readonly access: Access
  readonly values: SpeakerTrust
}

interface AskingAboutPath extends Asking {
  readonly nodes: readonly NodeResource[] | undefined
  /** The endpoints that speakers may connect to, besides those on nodes and in their Pod ranges. */
  readonly endpoints?: readonly string[]
}

function pathQuery(key: string, { endpoints = [] }: AskingAboutPath): URLSearchParams {
  return new URLSearchParams({ service: key, ...(endpoints.length > 0 && { endpoints: endpoints.join(',') }) })
}

/** Speakers that did not answer before are not asked again. */
export async function probePath(
  key: string,
  client: string | undefined,
  answers: Answers,
  asking: AskingAboutPath,
): Promise<Probes> {
  const chosen = new Set(probersFor(answers.views))
  const pods = asking.pods.filter(({ spec }) => chosen.has(spec?.nodeName ?? ''))
  const query = pathQuery(key, asking)
  if (client !== undefined) query.set('client', client)
  const read = (value: unknown) => {
    probeAnswer(value, '')
    return value as ProbeAnswer
  }
  const replies = await askSpeakers(pods, asking.access, asking.values, read, `${PROBE_PATH}?${query}`)
  const found = replies.flatMap(({ state }) => (state instanceof KubeError ? [] : state))
  const [arrived, attempts] = await Promise.all([arrivedAgain(found, asking), attemptsOf(key, answers, found, asking)])
  return {
    answers: found,
    attempts,
    ...(arrived && { arrived }),
    silent: replies.flatMap(({ node, state }) => (state instanceof KubeError ? { node, error: state.message } : [])),
  }
}

/** Lets nodes send what clients send. Speakers of older versions answer the question without `via`, which tells nothing about this. */
async function attemptsOf(
  key: string,
  { views }: Answers,
  answers: readonly ProbeAnswer[],
  asking: AskingAboutPath,
): Promise<Attempt[]> {
  const read = (value: unknown) => {
    clientAnswer(value, '')
    return value as ClientAnswer
  }
  const ask = async ([asker, routes]: [string, readonly ClientRoute[]]): Promise<Attempt[]> => {
    const pods = asking.pods.filter(({ spec }) => spec?.nodeName === asker)
    const query = pathQuery(key, asking)
    query.set('via', routes.map(({ via }) => via).join(','))
    const [reply] = await askSpeakers(pods, asking.access, asking.values, read, `${PROBE_PATH}?${query}`)
    if (reply === undefined || reply.state instanceof KubeError) return []
    return reply.state.attempts.map(one => ({
      ...{ ...one, from: asker, through: routes.find(({ via }) => via === one.via)!.through },
    }))
  }
  return (await Promise.all([...clientRoutes(views, answers, asking.nodes)].map(ask))).flat()
}

/** If a request got no answer, repeats it and checks whether it reaches the node that should answer. */
async function arrivedAgain(answers: readonly ProbeAnswer[], asking: Asking): Promise<Probes['arrived']> {
  const unanswered = unansweredIn(answers)
  if (unanswered === undefined) return undefined
  const { asker, owner, found } = unanswered
  const before = answers.find(({ node }) => node === owner)!.requests[found.ip]!
  const ask = async (node: string, on: { readonly interface?: string }) => {
    const pods = asking.pods.filter(({ spec }) => spec?.nodeName === node)
    const [reply] = await probeAddress({ ip: found.ip, ...on }, { ...asking, pods })
    return reply?.state instanceof KubeError ? undefined : reply?.state
  }
  await ask(asker, { interface: found.interface })
  const after = (await ask(owner, {}))?.requests[found.ip]
  return after === undefined ? undefined : { [found.ip]: after - before }
}

export function probeAddress(
  question: { readonly ip: string; readonly interface?: string },
  { pods, access, values }: Asking,
): Promise<SpeakerAnswer<AddressProbe>[]> {
  const read = (value: unknown) => {
    addressProbe(value, '')
    return value as AddressProbe
  }
  return askSpeakers(pods, access, values, read, `${PROBE_PATH}?${new URLSearchParams({ ...question })}`)
}

/** What the kernels of the nodes do with packets of clients. */
export function readNodeFacts({ pods, access, values }: Asking): Promise<SpeakerAnswer<NodeFacts>[]> {
  const read = (value: unknown) => {
    facts(value, '')
    return value as NodeFacts
  }
  return askSpeakers(pods, access, values, read, PROBE_PATH)
}
