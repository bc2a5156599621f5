/** Reads the cluster and decides what to do. Nothing here changes it. */

import { type Decision, warningsOf } from '../../src/control/configure/index.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { areImagesCurrent } from '../image/built.ts'
import { findEngine } from '../image/container.ts'
import { hostOf, Registry } from '../release/registry.ts'
import { checkCluster, checkRelease, type Facts, type Finding, refuseOtherInstallation, warning } from './checks.ts'
import { architecturesOf, type Cluster } from './cluster.ts'
import { entriesOf, previewJob } from './configuration.ts'
import { defaultArgs, mergeValues, renderChart } from './helm.ts'
import { imageArgs } from './images.ts'
import { installedRelease } from './installed.ts'
import type { Options } from './options.ts'
import { requireProgram } from './programs.ts'
import { pullSecretArgs, pullSecretFor } from './pull-secret.ts'

export interface Plan extends Facts {
  readonly findings: readonly Finding[]
  /** Undefined in a new installation. */
  readonly installedTag: string | undefined
  readonly needsBuild: boolean
  readonly pullSecret: object | undefined
  /** Helm's arguments for all values but the images, whose tag is known only after the build. */
  readonly valueArgs: readonly string[]
  /** What the chart renders. */
  readonly objects: readonly KubeObject[]
  /** What the chart's Job will do. */
  readonly decision: Decision
}

export async function makePlan(cluster: Cluster, options: Options): Promise<Plan> {
  const state = await cluster.read()
  if (state.nodes.length === 0) throw new Error('the cluster has no Linux node')
  const installed = await installedRelease(cluster)
  refuseOtherInstallation(state, installed)
  const deployed = installed?.images
  const registry = options.registry ?? deployed?.registry
  if (registry === undefined && options.wantsPullSecret) throw new Error('--pull-secret needs --registry')

  const values = await mergeValues(installed?.values ?? {}, options.valueArgs)
  const valueArgs = [
    ...defaultArgs(values, state.nodes.length),
    ...options.valueArgs,
    ...(options.wantsPullSecret ? pullSecretArgs(values) : []),
  ]
  const objects = await renderChart(cluster, installed?.values, [...valueArgs, ...imageArgs({ registry, tag: 'TAG' })])
  const decision = await previewJob(cluster, objects)
  const facts = { ...state, values, registry, configuration: entriesOf(objects).wanted }
  const findings = [
    ...checkCluster(facts),
    ...(await checkRegistry(facts, options)),
    ...checkRelease(installed),
    ...warningsOf(decision).map(warning),
  ]
  const pullSecret = registry && options.wantsPullSecret ? await pullSecretFor(hostOf(registry)) : undefined

  const needsBuild = !(await areImagesCurrent(architecturesOf(state.nodes)))
  if (needsBuild) await findEngine() // rejects if this machine cannot build
  return { ...facts, findings, installedTag: deployed?.tag, needsBuild, pullSecret, valueArgs, objects, decision }
}

async function checkRegistry({ registry, values }: Facts, { isPlainHttp, wantsPullSecret }: Options) {
  if (registry === undefined) return []
  await requireProgram('skopeo')
  const target = new Registry({ registry, isPlainHttp }, 'latest')
  await target.checkLogin()
  if (wantsPullSecret || values.imagePullSecrets?.length || !(await target.needsLogin())) return []
  return [warning(`${registry} wants a login: add --pull-secret, unless the nodes have their own`)]
}
