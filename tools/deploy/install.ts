/** Carries out the plan. Each step can be repeated, so another run continues after a failure. */
import { setTimeout as sleep } from 'node:timers/promises'
import { LAYOUT } from '../image/built.ts'
import { Registry } from '../release/registry.ts'
import { step } from '../step.ts'
import { architecturesOf, type Cluster, NAMESPACE } from './cluster.ts'
import { RELEASE, upgradeCommand } from './helm.ts'
import { contentTag, IMAGES, imageArgs } from './images.ts'
import { importImages, removeImportPods } from './import.ts'
import type { Options } from './options.ts'
import type { Plan } from './plan.ts'
import { exec, interruption, shellLine } from './programs.ts'
import { PULL_SECRET } from './pull-secret.ts'

/** Adds what it makes to `made`, for the message after a failure. */
export async function install(cluster: Cluster, plan: Plan, { isPlainHttp }: Options, made: string[]): Promise<void> {
  const { nodes, registry } = plan
  const build = [process.execPath, 'tools/image/main.ts', `--arch=${architecturesOf(nodes).join()}`]
  if (plan.needsBuild) await step('building the images', () => exec(build))
  const tag = contentTag()

  made.push(`the namespace ${NAMESPACE}`)
  await step('preparing the namespace', () => prepareNamespace(cluster))
  if (plan.pullSecret) {
    made.push(`the Secret ${PULL_SECRET}`)
    await cluster.apply(plan.pullSecret)
  }

  made.push(`the images ${tag} ${registry === undefined ? 'on the nodes' : `in ${registry}`}`)
  if (registry === undefined) await importImages(cluster, nodes, tag, plan.installedTag)
  else {
    const target = new Registry({ registry, isPlainHttp }, tag)
    for (const name of IMAGES) await step(`pushing ${target.reference(name)}`, () => target.push(LAYOUT, name))
  }

  made.push(`the Helm release ${RELEASE}`)
  const helm = helmCommand(cluster, plan, tag)
  console.log(`\n  ${shellLine(helm)}\n`)
  try {
    const output = await step('running Helm', () => exec(helm))
    console.log(output.split('NOTES:')[1] ?? '') // they warn of misspelt values
    await waitForRollout(cluster, plan)
  } catch (error) {
    // Helm and kubectl only report a timeout. The status has the cause.
    if (!interruption.signal.aborted) console.log(await cluster.status().catch(({ message }) => message))
    throw error
  }
  console.log(`\n${await step('waiting for metallbctl status', () => cluster.status('--wait'))}`)
}

export function helmCommand(cluster: Cluster, { valueArgs, registry }: Plan, tag: string): string[] {
  return upgradeCommand(cluster, [...valueArgs, ...imageArgs({ registry, tag })])
}

async function prepareNamespace(cluster: Cluster): Promise<void> {
  const labels = {
    'pod-security.kubernetes.io/enforce': 'privileged',
    'pod-security.kubernetes.io/audit': 'privileged',
    'pod-security.kubernetes.io/warn': 'privileged',
  }
  await cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: NAMESPACE, labels } })
  await removeImportPods(cluster)
  // The API server refuses Pods until the controller manager has made this account.
  for (let attempt = 0; attempt < 30; attempt++) {
    if (await cluster.kubectl(['get', 'serviceaccount', 'default', '--ignore-not-found'])) return
    await sleep(1000)
  }
  throw new Error(`${NAMESPACE} has no ServiceAccount default: it is being deleted, or kube-controller-manager is down`)
}

/** In an upgrade, the status is also good while the old Pods run. Speakers are replaced one at a time. */
async function waitForRollout(cluster: Cluster, { objects, nodes }: Plan): Promise<void> {
  for (const { kind, metadata } of objects) {
    if (kind !== 'Deployment' && kind !== 'DaemonSet') continue
    const args = ['rollout', 'status', `${kind}/${metadata.name}`, `--timeout=${3 + nodes.length}m`]
    await step(`waiting for ${metadata.name}`, () => cluster.kubectl(args))
  }
}
