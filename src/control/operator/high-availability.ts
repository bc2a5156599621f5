import type { MetalLBSpec } from '../../api/index.ts'

/** Turns on the options of `highAvailability` that the resource does not set itself. */
export function withHighAvailability(spec: MetalLBSpec): MetalLBSpec {
  if (!spec.highAvailability) return spec
  return {
    keepConnections: true,
    noFailBack: true,
    avoidDeadNodes: true,
    fastEndpointRemoval: true,
    removeBackendEndpoints: spec.fastEndpointRemoval !== false,
    ...spec,
  }
}

/** A resource may also turn on the options for the node agent one by one. */
export function isHighlyAvailable(spec: MetalLBSpec): boolean {
  return Boolean(spec.highAvailability || (spec.keepConnections && spec.avoidDeadNodes))
}

/** Undefined for the controller's default. */
export function removalDelayOf(spec: MetalLBSpec): string | undefined {
  return spec.endpointRemovalDelay || (isHighlyAvailable(spec) ? '4s' : undefined)
}
