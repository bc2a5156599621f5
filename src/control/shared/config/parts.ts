/**
 * Limits an error to the smallest part of the configuration: one BGPPeer, or else one protocol. That part stays as it
 * was, and the rest is updated.
 */
import {
  bgpPeers,
  type ConfigSnapshot,
  type ParsedConfig,
  type ParseOptions,
  parseConfig,
  TCP_AO_SECRET,
} from '../../../api/index.ts'
import type { Config, Problem } from '../../../core/config/index.ts'
import type { KubeObject } from '../../../core/kubernetes/object.ts'

type List = keyof ConfigSnapshot

export interface ValidParts {
  readonly config: Config
  readonly warnings: readonly Problem[]
  /** Why a part is not as stored. Empty if everything is valid. */
  readonly problems: readonly Problem[]
  /** The lists of that part. */
  readonly kept: readonly List[]
  /** What `config` is made of: the stored objects, and earlier ones for the invalid part. */
  readonly objects: ConfigSnapshot
}

type Repaired = Omit<ValidParts, 'problems'> | undefined

const LAYER2: readonly List[] = ['l2Advertisements']
const BGP: readonly List[] = ['peers', 'bgpAdvertisements', 'bfdProfiles', 'communities', 'secrets', 'configMaps']

/** `before` is in force. An invalid part that is not in it is left out. */
export function parseValidParts(
  snapshot: ConfigSnapshot,
  options: ParseOptions,
  before: ValidParts | undefined,
): ValidParts | { readonly problems: readonly Problem[] } {
  const whole = parseConfig(snapshot, options)
  if ('config' in whole) return { ...whole, problems: [], kept: [], objects: snapshot }
  const repaired =
    keepPeers(invalidPeersIn(whole), snapshot, options, before?.objects) ??
    keepBgp(snapshot, options, before) ??
    // A speaker without a layer 2 configuration must not take part in elections.
    (before && keepLayer2(snapshot, options, before))
  return repaired === undefined ? whole : { ...repaired, problems: whole.problems }
}

/** The earlier peers are parsed together with the stored objects, because they may conflict with those. */
function keepPeers(
  names: readonly string[],
  snapshot: ConfigSnapshot,
  options: ParseOptions,
  earlier: ConfigSnapshot = {},
): Repaired {
  if (names.length === 0) return undefined
  const reverted = { ...snapshot, peers: revert(names, snapshot.peers, earlier.peers) }
  // If the earlier version of a peer is invalid too, the cause is in an object that it refers to.
  const objects = revertReferences(invalidPeersIn(parseConfig(reverted, options)), reverted, earlier)
  const parsed = parseConfig(objects, options)
  if ('problems' in parsed) return undefined
  const bgp = parsed.config.bgp!
  const invalidPeers = names.filter(name => !bgp.peers.some(peer => peer.name === name))
  const config = invalidPeers.length === 0 ? parsed.config : { ...parsed.config, bgp: { ...bgp, invalidPeers } }
  return { config, warnings: parsed.warnings, kept: ['peers'], objects }
}

function invalidPeersIn(parsed: ParsedConfig): string[] {
  if ('config' in parsed) return []
  const errors = parsed.problems.filter(({ kind, severity }) => kind === bgpPeers.kind && severity === 'error')
  return [...new Set(errors.map(({ name }) => name))]
}

/** Reverts the Secrets and BFDProfiles of the named peers. */
function revertReferences(names: readonly string[], snapshot: ConfigSnapshot, earlier: ConfigSnapshot): ConfigSnapshot {
  const peers = (snapshot.peers ?? []).filter(({ metadata }) => names.includes(metadata.name))
  const secrets = peers.flatMap(
    ({ metadata, spec }) => spec?.passwordSecret?.name || metadata.annotations?.[TCP_AO_SECRET] || [],
  )
  const profiles = peers.flatMap(({ spec }) => spec?.bfdProfile ?? [])
  return {
    ...snapshot,
    secrets: revert(secrets, snapshot.secrets, earlier.secrets),
    bfdProfiles: revert(profiles, snapshot.bfdProfiles, earlier.bfdProfiles),
  }
}

/** The stored objects, but the named ones as they were earlier, or not at all. */
function revert<T extends KubeObject>(
  names: readonly string[],
  stored: readonly T[] = [],
  earlier: readonly T[] = [],
): T[] {
  const isNamed = ({ metadata }: T) => names.includes(metadata.name)
  return [...stored.filter(object => !isNamed(object)), ...earlier.filter(isNamed)]
}

function keepBgp(snapshot: ConfigSnapshot, options: ParseOptions, before: ValidParts | undefined): Repaired {
  const rest = parseWithout(BGP, snapshot, options, before?.objects)
  const bgp = before?.config.bgp
  return rest && bgp ? { ...rest, config: { ...rest.config, bgp } } : rest
}

function keepLayer2(snapshot: ConfigSnapshot, options: ParseOptions, before: ValidParts): Repaired {
  const rest = parseWithout(LAYER2, snapshot, options, before.objects)
  return rest && { ...rest, config: { ...rest.config, l2Advertisements: before.config.l2Advertisements } }
}

function parseWithout(
  lists: readonly List[],
  snapshot: ConfigSnapshot,
  options: ParseOptions,
  earlier: ConfigSnapshot = {},
): Repaired {
  const rest = Object.entries(snapshot).filter(([list]) => !lists.includes(list as List))
  const parsed = parseConfig(Object.fromEntries(rest), options)
  if ('problems' in parsed) return undefined
  return { ...parsed, kept: lists, objects: Object.fromEntries([...rest, ...lists.map(list => [list, earlier[list]])]) }
}
