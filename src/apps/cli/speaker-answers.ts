/** Checks the answers of speakers, which may be of another version, or another program. */
import type { SpeakerVerdict } from '../../control/speaker/announce/index.ts'
import type { BfdState, NeighborState } from '../../control/speaker/bgp/index.ts'
import type { NodeReport } from '../../core/announcement/index.ts'
import type { Reason } from '../../core/reason.ts'
import type { ServiceView } from '../../inspect/explain/index.ts'
import type { SpeakerSessions, SpeakerState } from '../speaker/state.ts'
import { type Check, count, fields, flag, list, map, optional, text, wordOr } from './shape.ts'

const texts = list(text)
const reason = fields<Reason>({
  code: text,
  message: text,
  object: optional(fields<NonNullable<Reason['object']>>({ kind: text, name: text, namespace: optional(text) })),
  field: optional(text),
})
const reasons = list(reason)
const decision = { node: text, announces: flag, reasons }

const speaker = fields<SpeakerState['speaker']>({
  options: fields<SpeakerState['speaker']['options']>({ ignoreExcludeLb: flag, lbClass: text }),
  waiting: optional(text),
  members: optional(texts),
  held: texts,
  minority: optional(fields<NonNullable<SpeakerState['speaker']['minority']>>({ seen: count, expected: count })),
  interfaces: map(texts),
  reports: optional(map(fields<NodeReport>({ forwarding: text, failingPorts: list(count), drainCordoned: flag }))),
  notForwarding: optional(reason),
})
const configuration = fields<SpeakerState['configuration']>({
  since: optional(text),
  refused: optional(text),
  differs: texts,
})

const serviceView: Check = fields<ServiceView>({
  node: text,
  speaker,
  configuration,
  verdict: optional(
    fields<SpeakerVerdict>({
      layer2: fields<SpeakerVerdict['layer2']>({ ...decision, interfaces: wordOr('all', texts), score: count }),
      bgp: fields<SpeakerVerdict['bgp']>({ ...decision, warnings: reasons, prefixes: texts, peers: texts }),
      announced: fields<SpeakerVerdict['announced']>({ bgp: texts, layer2: texts }),
    }),
  ),
  sessions: list(
    fields<ServiceView['sessions'][number]>({
      peer: text,
      state: text,
      why: optional(text),
      notSent: texts,
      bfd: optional(text),
    }),
  ),
})

const bfd = fields<BfdState>({
  state: text,
  profile: fields<{ name: string }>({ name: text }),
})

const neighbor = fields<NeighborState>({
  name: text,
  address: text,
  port: count,
  vrf: optional(text),
  localAsn: count,
  remoteAs: numberOrWord,
  state: text,
  families: optional(texts),
  addPath: optional(texts),
  establishedCount: count,
  lastClose: optional(fields<NonNullable<NeighborState['lastClose']>>({ reason: text, agoMs: count })),
  sent: map(count),
  received: map(count),
  prefixesWanted: count,
  prefixesTold: count,
  prefixesReceived: count,
  bfd: optional(bfd),
  config: fields<NeighborState['config']>({
    myAsn: count,
    remoteAs: numberOrWord,
    families: texts,
    passive: flag,
    ebgpMultiHop: flag,
    gracefulRestart: flag,
  }),
  routes: list(fields<NeighborState['routes'][number]>({ prefix: text, communities: texts, notSent: optional(text) })),
})

function numberOrWord(value: unknown, path: string): void {
  if (typeof value !== 'string') count(value, path)
}

const bgp = fields<SpeakerSessions['bgp']>({ neighbors: list(neighbor) })
const speakerSessions: Check = fields<SpeakerSessions>({ node: text, bgp })
const speakerState: Check = fields<SpeakerState>({ node: text, speaker, configuration, bgp })

/** Checks the answer to `?service=NAMESPACE/NAME`. @throws ShapeError */
export function readServiceView(value: unknown): ServiceView {
  serviceView(value, '')
  return value as ServiceView
}

/** Checks the sessions in the answer without a query. @throws ShapeError */
export function readSessions(value: unknown): SpeakerSessions {
  speakerSessions(value, '')
  return value as SpeakerSessions
}

/** The answer without a query. @throws ShapeError */
export function readSpeakerState(value: unknown): SpeakerState {
  speakerState(value, '')
  return value as SpeakerState
}
