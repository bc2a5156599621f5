/**
 * An error in the objects of one protocol keeps the old configuration of that protocol. Pools and the other protocol
 * are updated.
 */
import { type ConfigSnapshot, type ParseOptions, parseConfig } from '../../../api/index.ts'
import type { Config, Problem } from '../../../core/config/index.ts'

export interface ValidParts {
  readonly config: Config
  readonly warnings: readonly Problem[]
  /** Errors in the objects of a protocol. Empty if everything is valid. */
  readonly problems: readonly Problem[]
  /** The lists with these objects, whose old configuration stays in force. */
  readonly kept: readonly (keyof ConfigSnapshot)[]
}

const LAYER2 = ['l2Advertisements'] as const
const BGP = ['peers', 'bgpAdvertisements', 'bfdProfiles', 'communities', 'secrets', 'configMaps'] as const

/** `before` is the configuration in force. A protocol that is not in it gets none. */
export function parseValidParts(
  snapshot: ConfigSnapshot,
  options: ParseOptions,
  before: Config | undefined,
): ValidParts | { readonly problems: readonly Problem[] } {
  const whole = parseConfig(snapshot, options)
  if ('config' in whole) return { ...whole, problems: [], kept: [] }
  const { problems } = whole
  const withoutBgp = parseConfig(without(snapshot, BGP), options)
  if ('config' in withoutBgp) {
    const { config, warnings } = withoutBgp
    return { config: { ...config, ...(before?.bgp && { bgp: before.bgp }) }, warnings, problems, kept: BGP }
  }
  // A speaker without a layer 2 configuration must not take part in elections.
  const withoutLayer2 = before && parseConfig(without(snapshot, LAYER2), options)
  if (withoutLayer2 === undefined || 'problems' in withoutLayer2) return { problems }
  const { config, warnings } = withoutLayer2
  return { config: { ...config, l2Advertisements: before!.l2Advertisements }, warnings, problems, kept: LAYER2 }
}

function without(snapshot: ConfigSnapshot, lists: readonly (keyof ConfigSnapshot)[]): ConfigSnapshot {
  return Object.fromEntries(Object.entries(snapshot).filter(([list]) => !lists.some(other => other === list)))
}
