/** The values of the chart, and the arguments that give them to Helm. */

/** The values that this command reads, without the chart's defaults. */
export interface Values {
  readonly acceptLoss?: string
  readonly addresses?: readonly string[]
  readonly configuration?: { l2Advertisements?: { default?: object | false | null } }
  readonly highAvailability?: boolean
  readonly keepConnections?: { enabled?: boolean | null }
  readonly avoidDeadNodes?: { enabled?: boolean | null }
  readonly fastEndpointRemoval?: { enabled?: boolean | null }
  readonly loadBalancerClass?: string
  readonly imagePullSecrets?: readonly { name: string }[]
  readonly frrk8s?: { enabled?: boolean; external?: boolean }
  readonly speaker?: {
    prioritize?: boolean | null
    ignoreExcludeLB?: boolean
    frr?: { enabled?: boolean }
    flags?: Record<string, unknown>
  }
  readonly controller?: {
    replicas?: number
    flags?: Record<string, unknown>
    tolerations?: readonly object[]
    image?: { repository?: string; tag?: string }
  }
}

interface Defaults {
  readonly highAvailability: boolean
  readonly bgpMode: string
}

/** Each is left out if the user has that value, because `--set` would override files and the installed values. */
export function defaultArgs(values: Values, { highAvailability, bgpMode }: Defaults, nodeCount: number): string[] {
  const args: string[] = []
  if (values.highAvailability === undefined) args.push('--set', `highAvailability=${highAvailability}`)
  if (values.frrk8s?.enabled === undefined)
    args.push('--set', `frrk8s.enabled=${bgpMode === 'frr-k8s' && !values.frrk8s?.external}`)
  if (values.speaker?.frr?.enabled === undefined && bgpMode === 'frr') args.push('--set', 'speaker.frr.enabled=true')
  // The disruption budget of two replicas would block a drain of the only node.
  if (values.controller?.replicas === undefined && nodeCount === 1) args.push('--set', 'controller.replicas=1')
  return args
}

/** Helm 3 would forget the null in a second run with the same arguments, and the advertisement would come back. */
export function noLayer2Args({ addresses, configuration }: Values): string[] {
  const isDropped = addresses?.length && configuration?.l2Advertisements?.default === null
  return isDropped ? ['--set', 'configuration.l2Advertisements.default=false'] : []
}

/** What `--set` does, for a path such as `keepConnections.enabled`. */
export function withValue(values: Values, path: string, value: unknown): Values {
  const [name = '', ...rest] = path.split('.')
  const inner = (values as Record<string, Values | undefined>)[name] ?? {}
  return { ...values, [name]: rest.length === 0 ? value : withValue(inner, rest.join('.'), value) }
}
