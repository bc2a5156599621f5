/** Selectors that both kinds of advertisement have: pools, nodes and Services. */
import type { LabelSelector } from '../../core/kubernetes/labels.ts'
import type { ObjectReport } from './objects.ts'
import { checkSelectors, checkUnique, selectedNames } from './selectors.ts'
import type { Labelled } from './snapshot.ts'

export interface AdvertisementSelectors {
  ipAddressPools?: string[]
  ipAddressPoolSelectors?: LabelSelector[]
  nodeSelectors?: LabelSelector[]
  serviceSelectors?: LabelSelector[]
}

/** Reports errors in these fields. Names of missing pools are ignored. */
export function checkAdvertisementSelectors(
  name: string,
  spec: AdvertisementSelectors,
  pools: readonly Labelled[],
  on: ObjectReport,
) {
  const { ipAddressPools = [], ipAddressPoolSelectors = [], nodeSelectors = [], serviceSelectors = [] } = spec
  checkUnique(ipAddressPools, 'spec.ipAddressPools', 'ipAddressPools', on)
  const field = (path: string, selectors: LabelSelector[], invalid: string) =>
    checkSelectors({ path: `spec.${path}`, selectors, invalid: [invalid] }, on)
  const poolSelectors = field('ipAddressPoolSelectors', ipAddressPoolSelectors, 'invalid label selector')
  field('nodeSelectors', nodeSelectors, `failed to parse node selector for ${name}: invalid label selector`)
  field('serviceSelectors', serviceSelectors, `failed to parse service selector for ${name}: invalid service selector`)
  return { nodeSelectors, poolNames: selectedPools(ipAddressPools, poolSelectors, spec, pools) }
}

/** Selects pools by name and by label. Without either, all pools. */
export function selectedPools(
  names: readonly string[],
  usable: readonly LabelSelector[],
  { ipAddressPoolSelectors = [] }: AdvertisementSelectors,
  pools: readonly Labelled[],
): Set<string> {
  if (names.length + ipAddressPoolSelectors.length === 0) return selectedNames(undefined, pools)
  const selected = usable.length === 0 ? new Set<string>() : selectedNames(usable, pools)
  return new Set(pools.map(pool => pool.name).filter(name => names.includes(name) || selected.has(name)))
}
