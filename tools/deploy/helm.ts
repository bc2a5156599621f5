/** The Helm release and its values. */
import { parse, parseAllDocuments } from 'yaml'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { type Cluster, NAMESPACE } from './cluster.ts'
import { exec } from './programs.ts'

export const RELEASE = 'metallb'
const CHART = 'deploy/helm/metallb'

/** The values that this command reads, without the chart's defaults. */
export interface Values {
  readonly addresses?: readonly string[]
  readonly highAvailability?: boolean
  readonly loadBalancerClass?: string
  readonly imagePullSecrets?: readonly { name: string }[]
  readonly frrk8s?: { enabled?: boolean }
  readonly speaker?: { ignoreExcludeLB?: boolean }
  readonly controller?: {
    replicas?: number
    tolerations?: readonly object[]
    image?: { repository?: string; tag?: string }
  }
}

export async function mergeValues(installed: Values, args: readonly string[]): Promise<Values> {
  return parse(await template('tools/deploy/print-values', installed, args)).values
}

/** The chart sees the cluster, as it does in the upgrade. Rejects if it refuses a value. */
export async function renderChart(
  cluster: Cluster,
  installed: Values | undefined,
  args: readonly string[],
): Promise<KubeObject[]> {
  const flags = ['--dry-run=server', '--kube-context', cluster.context, `--is-upgrade=${installed !== undefined}`]
  const text = await template(CHART, installed ?? {}, [...flags, ...args])
  return parseAllDocuments(text).flatMap(document => document.toJS() ?? [])
}

function template(chart: string, values: Values, args: readonly string[]): Promise<string> {
  const argv = ['helm', 'template', RELEASE, chart, '--namespace', NAMESPACE, '--values', '-', ...args]
  return exec(argv, { input: JSON.stringify(values) })
}

/** Each is left out if the user has that value, because `--set` would override files and the installed values. */
export function defaultArgs(values: Values, nodeCount: number): string[] {
  const args: string[] = []
  if (values.highAvailability === undefined) args.push('--set', 'highAvailability=true')
  if (values.frrk8s?.enabled === undefined) args.push('--set', 'frrk8s.enabled=false')
  // The disruption budget of two replicas would block a drain of the only node.
  if (values.controller?.replicas === undefined && nodeCount === 1) args.push('--set', 'controller.replicas=1')
  return args
}

export function upgradeCommand(cluster: Cluster, args: readonly string[]): string[] {
  return [...cluster.helmCommand(['upgrade', '--install', RELEASE, CHART]), '--reset-then-reuse-values', ...args]
}
