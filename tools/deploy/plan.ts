/** Reads the cluster and decides what to do. Nothing here changes it. */
import { areImagesCurrent } from '../image/built.ts'
import { findEngine } from '../image/container.ts'
import { hostOf, Registry } from '../release/registry.ts'
import type { Change, Situation } from './change.ts'
import { checkCpuLimits, checkNodes, checkProbes, type Finding, warning } from './checks.ts'
import { architecturesOf, Cluster, type Node } from './cluster.ts'
import { helmChange } from './helm-change.ts'
import type { Kubeconfig } from './kubeconfig.ts'
import { leftAlone } from './left-alone.ts'
import { managerOf } from './managers.ts'
import { manifestChange } from './manifest-change.ts'
import type { Options } from './options.ts'
import { requireProgram } from './programs.ts'
import { pullSecretFor } from './pull-secret.ts'
import { checkRollout } from './rollout.ts'
import { findRunning, isWorkload } from './running.ts'
import { validateLive } from './switch.ts'

export interface Plan {
  readonly cluster: Cluster
  readonly nodes: readonly Node[]
  readonly findings: readonly Finding[]
  readonly registry: string | undefined
  /** Undefined unless MetalLB runs with images of this command. */
  readonly installedTag: string | undefined
  readonly needsBuild: boolean
  readonly needsNamespace: boolean
  readonly pullSecret: object | undefined
  /** The webhook configurations of a former release, which are deleted. */
  readonly formerWebhooks: readonly string[]
  /** Undefined with --images-only. */
  readonly change: Change | undefined
}

export async function makePlan(kubeconfig: Kubeconfig, options: Options): Promise<Plan> {
  const state = await new Cluster(kubeconfig).read()
  const { nodes } = state
  const running = findRunning(state.workloads)
  const cluster = new Cluster(kubeconfig, running?.namespace, running?.release)
  const change = options.isImagesOnly ? undefined : await chooseChange({ cluster, state, running, options })
  const installed = change?.installedImages ?? running?.images
  const registry = options.registry ?? installed?.registry
  if (registry === undefined && options.wantsPullSecret) throw new Error('--pull-secret needs --registry')

  const findings = [
    ...checkNodes(nodes, registry),
    ...checkRollout(change?.objects ?? [], nodes),
    ...checkCpuLimits(change?.objects ?? []),
    ...checkProbes(change?.objects ?? [], state.workloads),
    ...(change?.findings ?? []),
    ...(await checkRegistry(registry, change, options)),
  ]
  if (running && change?.verb === 'take over') findings.push(await validateLive(cluster, running.bgpMode))
  const pullSecret = registry && options.wantsPullSecret ? await pullSecretFor(hostOf(registry)) : undefined
  const onlyPushes = change === undefined && registry !== undefined && pullSecret === undefined
  const needsNamespace = running === undefined && !onlyPushes

  const architectures = architecturesOf(nodes)
  if (architectures.length === 0) throw new Error('the cluster has no Linux node with amd64 or arm64')
  const needsBuild = !(await areImagesCurrent(architectures))
  if (needsBuild) await findEngine(architectures) // rejects if this machine cannot build
  return {
    cluster,
    nodes,
    findings,
    registry,
    installedTag: installed?.tag,
    needsBuild,
    needsNamespace,
    pullSecret,
    formerWebhooks: change ? await cluster.formerWebhooks() : [],
    change,
  }
}

async function chooseChange(situation: Situation): Promise<Change> {
  const { cluster, running, options } = situation
  if (running) {
    const manager = await managerOf(running, cluster)
    if (manager) throw await leftAlone(`${manager.name} manages MetalLB`, situation, running, manager.kind)
    if (running.release === undefined) return manifestChange(situation, running)
  } else if (options.wantsSwitch) throw new Error('--switch finds no MetalLB in this cluster')
  await requireProgram('helm')
  return helmChange(situation)
}

async function checkRegistry(registry: string | undefined, change: Change | undefined, options: Options) {
  if (registry === undefined) return []
  await requireProgram('skopeo')
  const target = new Registry({ registry, isPlainHttp: options.isPlainHttp }, 'latest')
  await target.checkLogin()
  if (options.wantsPullSecret)
    return [
      warning(
        `your login can push to ${hostOf(registry)}, and the controller and every speaker can read it in the Secret. ` +
          'A Secret of your own in imagePullSecrets, with a login that can only pull, is safer',
      ),
    ]
  const lacksSecret = change?.objects
    .filter(isWorkload)
    .every(({ spec }) => !spec.template.spec.imagePullSecrets?.length)
  if (!lacksSecret || !(await target.needsLogin())) return []
  return [warning(`${registry} wants a login: add --pull-secret, unless the nodes have their own`)]
}
