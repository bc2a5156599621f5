/** The Helm release and its values. */
import { parse, parseAllDocuments } from 'yaml'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import type { Cluster } from './cluster.ts'
import { exec } from './programs.ts'

const CHART = 'deploy/helm/metallb'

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
  readonly speaker?: { ignoreExcludeLB?: boolean; frr?: { enabled?: boolean }; flags?: Record<string, unknown> }
  readonly controller?: {
    replicas?: number
    flags?: Record<string, unknown>
    tolerations?: readonly object[]
    image?: { repository?: string; tag?: string }
  }
}

export async function mergeValues(installed: Values, args: readonly string[]): Promise<Values> {
  const argv = ['helm', 'template', 'tools/deploy/print-values', '--values', '-', ...args]
  return parse(await exec(argv, { input: JSON.stringify(installed) })).values
}

/** The chart sees the cluster, as it does in the upgrade. Rejects if it refuses a value. */
export async function renderChart(
  cluster: Cluster,
  installed: Values | undefined,
  args: readonly string[],
): Promise<KubeObject[]> {
  const flags = ['--dry-run=server', `--is-upgrade=${installed !== undefined}`, '--values', '-']
  const input = JSON.stringify(installed ?? {})
  const text = await cluster.helm(['template', cluster.release, CHART, ...flags, ...args], { input })
  return parseAllDocuments(text).flatMap(document => document.toJS() ?? [])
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

export function upgradeArgs({ release }: Cluster, args: readonly string[]): string[] {
  return ['upgrade', '--install', release, CHART, '--reset-then-reuse-values', ...args]
}
