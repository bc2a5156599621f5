/** Asks speakers to test the path to a Service. */
import type { BGPPeerResource, NodeResource, PodResource } from '../../api/index.ts'
import type { ProbeAnswer } from '../../speaker-api/index.ts'
import { type Answers, answeredAmong, type SpeakerClient, silentAmong } from '../source/index.ts'
import {
  type Attempt,
  type ClientRoute,
  clientRoutes,
  type Probes,
  probersFor,
  routerRoutes,
  unansweredIn,
} from './probers.ts'

interface Asking {
  readonly speakers: SpeakerClient
  readonly pods: readonly PodResource[]
  readonly nodes: readonly NodeResource[] | undefined
  readonly peers?: readonly BGPPeerResource[]
  /** The endpoints that speakers may connect to, besides those on nodes and in their Pod ranges. */
  readonly endpoints?: readonly string[]
}

/** Speakers that did not answer before are not asked again. */
export async function probePath(
  service: string,
  client: string | undefined,
  { views }: Answers,
  asking: Asking,
): Promise<Probes> {
  const question = { service, endpoints: asking.endpoints?.join(','), client }
  const replies = await asking.speakers.probeService(podsOn(probersFor(views), asking), question)
  const answers = answeredAmong(replies)
  const tryAll = async (routes: ReadonlyMap<string, readonly ClientRoute[]>) =>
    (await Promise.all([...routes].map(([from, its]) => attemptsOf(service, from, its, asking)))).flat()
  const [arrived, attempts, viaRouters] = await Promise.all([
    arrivedAgain(answers, asking),
    tryAll(clientRoutes(views, answers, asking.nodes)),
    tryAll(routerRoutes(views, answers, asking.peers)),
  ])
  return {
    answers,
    attempts,
    ...(viaRouters.length > 0 && { viaRouters }),
    ...(arrived && { arrived }),
    silent: silentAmong(replies),
  }
}

/** Lets a node send what clients send. Older speakers ignore `via`, and their answer counts as none. */
async function attemptsOf(
  service: string,
  from: string,
  routes: readonly ClientRoute[],
  asking: Asking,
): Promise<Attempt[]> {
  const question = { service, endpoints: asking.endpoints?.join(','), via: routes.map(({ via }) => via).join(',') }
  const [answer] = answeredAmong(await asking.speakers.tryAsClient(podsOn([from], asking), question))
  const { attempts = [] } = answer ?? {}
  return attempts.map(one => ({ ...one, from, through: routes.find(({ via }) => via === one.via)!.through }))
}

/** If a request got no answer, repeats it and checks whether it reaches the node that should answer. */
async function arrivedAgain(answers: readonly ProbeAnswer[], asking: Asking): Promise<Probes['arrived']> {
  const unanswered = unansweredIn(answers)
  if (unanswered === undefined) return undefined
  const { asker, owner, found } = unanswered
  const { ip } = found
  const before = answers.find(({ node }) => node === owner)!.requests[ip]!
  await asking.speakers.probeAddress(podsOn([asker], asking), { ip, interface: found.interface })
  const [answer] = answeredAmong(await asking.speakers.probeAddress(podsOn([owner], asking), { ip }))
  const after = answer?.requests[ip]
  return after === undefined ? undefined : { [ip]: after - before }
}

function podsOn(nodes: readonly string[], { pods }: Asking): PodResource[] {
  return pods.filter(({ spec }) => nodes.includes(spec?.nodeName ?? ''))
}
