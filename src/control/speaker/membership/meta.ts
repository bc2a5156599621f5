import { memoized } from '../../../core/collections/memoized.ts'
import { type Mac, parseMac } from '../../../core/ip/index.ts'
import type { SpeakerStatus } from '../../../ports/index.ts'
import { decodeHealth, encodeHealth } from '../../../protocols/heartbeat/index.ts'

/** The status that a speaker publishes through memberlist. Heartbeats carry a part of it. */
export interface GossipedStatus extends SpeakerStatus {
  /** It has been stable for the whole hold-down period. */
  readonly stable: boolean
  /** The MACs that it answers with, as many as fit. */
  readonly macs: readonly Mac[]
  /** It has lost the API server. Left out if there is no room. */
  readonly isolated?: boolean
  /** Its link has just returned. Left out if there is no room. */
  readonly returning?: boolean
  /** Letters and digits that change when it asks all speakers to announce again. Left out if there is no room. */
  readonly announceRequest?: string
}

/** The complete meta of a speaker of this project. Upstream's speakers have none, and pass it on unchanged. */
export interface SpeakerMeta extends GossipedStatus {
  /** It uses the fast timing, which others should apply to it. */
  readonly fast: boolean
  /** It sends heartbeats, so missing ones mean something. */
  readonly heartbeats: boolean
}

const PREFIX = 'metallb.io/speaker;'
/** The word on the wire for each flag. */
const WORDS = { fast: 'fast', heartbeats: 'heartbeats', joining: 'joining', held: 'held', stable: 'settled' } as const
const FLAGS = Object.keys(WORDS) as (keyof typeof WORDS)[]
const ISOLATED = 'isolated'
const RETURNING = 'returning'
const ANNOUNCE = 'announce-'
const MAC = 'mac-'
const MAX_META = 512
const ROOM = MAX_META - `${PREFIX}${Object.values(WORDS).join(',')};`.length
/** A printable ASCII interface name of Linux, which never contains a slash. */
const INTERFACE = /^[!-.0-~]{1,15}$/

/**
 * Example: `metallb.io/speaker;fast,heartbeats,mac-020000000001;eth0/eth1`. Without the second semicolon no interfaces
 * are published. Speakers ignore unknown words.
 */
export function writeMeta(meta: SpeakerMeta): Uint8Array {
  const words = FLAGS.flatMap(flag => (meta[flag] ? WORDS[flag] : [])).join(',')
  const health = encodeHealth(meta)
  const names = health === undefined ? '' : `;${health.join('/')}`
  const optional = meta.isolated ? [ISOLATED] : []
  if (meta.returning) optional.push(RETURNING)
  if (meta.announceRequest !== undefined) optional.push(`${ANNOUNCE}${meta.announceRequest}`)
  for (const mac of meta.macs) optional.push(`${MAC}${mac.replaceAll(':', '')}`)
  let text = `${PREFIX}${words}`
  for (const word of optional) if (`${text},${word}${names}`.length <= MAX_META) text += `,${word}`
  return Uint8Array.from(`${text}${names}`, character => character.charCodeAt(0))
}

/** Returns the interfaces sorted and without duplicates; undefined if they do not fit or a name cannot be encoded. */
export function publishable(interfaces: readonly string[] | undefined): readonly string[] | undefined {
  if (interfaces === undefined || !interfaces.every(name => INTERFACE.test(name))) return undefined
  const names = [...new Set(interfaces)].sort()
  return names.join('/').length <= ROOM ? names : undefined
}

/**
 * Ignores unknown words, which later versions may add. Any other meta means a full member with the usual timing. The
 * result is cached, because every packet needs the meta of every member.
 */
export const readMeta = memoized((meta: Uint8Array): SpeakerMeta => {
  const text = String.fromCharCode(...meta.subarray(0, MAX_META))
  const [list = '', names] = text.startsWith(PREFIX) ? halves(text.slice(PREFIX.length)) : []
  const words = new Set(list.split(','))
  const macs = [...words].flatMap(word => macIn(word) ?? [])
  const announceRequest = [...words].find(word => word.startsWith(ANNOUNCE))?.slice(ANNOUNCE.length)
  return {
    fast: words.has(WORDS.fast),
    heartbeats: words.has(WORDS.heartbeats),
    joining: words.has(WORDS.joining),
    held: words.has(WORDS.held),
    stable: words.has(WORDS.stable),
    ...decodeHealth(interfacesIn(names)),
    macs,
    ...(words.has(ISOLATED) && { isolated: true }),
    ...(words.has(RETURNING) && { returning: true }),
    ...(announceRequest !== undefined && { announceRequest }),
  }
})

function macIn(word: string): Mac | undefined {
  if (!word.startsWith(MAC)) return undefined
  return parseMac(word.slice(MAC.length).replace(/..(?=.)/g, '$&:'))
}

/** Splits at the first semicolon. Further ones may be part of interface names. */
function halves(text: string): [string, string?] {
  const at = text.indexOf(';')
  return at < 0 ? [text] : [text.slice(0, at), text.slice(at + 1)]
}

function interfacesIn(names: string | undefined): readonly string[] | undefined {
  if (names === undefined) return undefined
  return publishable(names === '' ? [] : names.split('/'))
}
