import type { ConfigMapResource } from '../../../api/index.ts'
import { objectKey } from '../../../core/kubernetes/object.ts'

/** A hint for clusters without pools that still have a ConfigMap from before MetalLB 0.13. */
export function oldConfigurationHint(configMaps: readonly ConfigMapResource[]): string | undefined {
  const old = configMaps.find(({ data = {} }) => Object.values(data).some(text => /^\s*address-pools\s*:/m.test(text)))
  if (old === undefined) return undefined
  const name = objectKey(old.metadata)
  return (
    `ConfigMap ${name} is not read since MetalLB 0.13, ` +
    '"metallbctl convert configmap" converts it to an IPAddressPool'
  )
}
