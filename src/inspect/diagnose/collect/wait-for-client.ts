import { sleep } from '../../../ports/index.ts'
import type { CaptureAnswer } from '../../../speaker-api/index.ts'
import { answeredAmong, type LiveCluster, silentAmong } from '../../source/index.ts'
import { addressesOf, type Captured, type ServiceFacts, serviceNamed } from '../facts.ts'
import { SETTLED_MS } from '../path/sources/capture.ts'
import { isAnnouncing } from './probers.ts'

export interface Waiting {
  /** Tells this capture from those of other users. */
  readonly id: string
  readonly forMs: number
  /** Called when the speakers listen, with what the user is to do. */
  readonly prompt: (request: string) => void
}

const QUERY_INTERVAL_MS = 1000

/** Undefined if the Service has no address, or if the speakers say that none of them announces it. */
export async function waitForClient(
  { speakers, clock }: Pick<LiveCluster, 'speakers' | 'clock'>,
  key: string,
  gathered: ServiceFacts,
  { id, forMs, prompt }: Waiting,
): Promise<Captured | undefined> {
  const { cluster, client, answers } = gathered
  const target = targetOf(key, gathered)
  const isAnnounced = answers.views.some(isAnnouncing)
  if (target === undefined || (!isAnnounced && answers.views.length > 0 && answers.silent.length === 0))
    return undefined
  const silent = [...answers.silent]
  const querySpeakers = async (step: 'start' | 'read' | 'stop', among: readonly { readonly node: string }[]) => {
    const pods = (cluster.pods ?? []).filter(({ spec }) => among.some(({ node }) => node === spec?.nodeName))
    const replies = await speakers.capture(pods, { capture: key, id, step, client })
    silent.push(...silentAmong(replies))
    return answeredAmong(replies)
  }
  let seen = await querySpeakers('start', answers.views)
  const startMs = clock.monotonic()
  if (seen.length > 0)
    prompt(`Connect to ${target} from ${client ?? 'the client'} now. Waiting up to ${forMs / 1000} s.`)
  while (seen.length > 0 && !isOver(seen, client, forMs - (clock.monotonic() - startMs))) {
    await sleep(clock, QUERY_INTERVAL_MS)
    seen = await querySpeakers('read', seen)
  }
  const seconds = Math.round((clock.monotonic() - startMs) / 1000)
  return { answers: await querySpeakers('stop', seen), silent, seconds }
}

function targetOf(key: string, { cluster }: ServiceFacts): string | undefined {
  const service = serviceNamed(key, cluster)
  const addresses = service ? addressesOf({ service }) : []
  const ports = new Set((service?.spec?.ports ?? []).map(({ port }) => port))
  return addresses.length === 0 ? undefined : `${addresses.join(' or ')}, port ${[...ports].join(' or ')},`
}

/** Routers also ask for addresses by themselves, so only the ARP request of a named client ends the wait. */
function isOver(seen: readonly CaptureAnswer[], client: string | undefined, remainingMs: number): boolean {
  const connections = seen.flatMap(({ clients }) => clients).filter(({ arrivedOn }) => arrivedOn !== undefined)
  const requests = seen.flatMap(({ neighbors }) => neighbors).filter(({ from }) => from === client)
  const begun = connections.length > 0 ? connections : requests
  if (begun.length === 0) return remainingMs <= 0
  return begun.some(({ ageMs }) => ageMs >= SETTLED_MS)
}
