/** Carries out the plan. Each step can be repeated, so another run continues after a failure. */
import { setTimeout as sleep } from 'node:timers/promises'
import { LAYOUT } from '../image/built.ts'
import { Registry } from '../release/registry.ts'
import { step } from '../step.ts'
import { readBaseline } from './baseline.ts'
import type { Change } from './change.ts'
import { closingCheck } from './closing-check.ts'
import { architecturesOf, type Cluster, isReady } from './cluster.ts'
import { buildImages, contentTag, type DeployedImages, IMAGES } from './images.ts'
import { importImages, removeImportPods } from './import.ts'
import type { Options } from './options.ts'
import type { Plan } from './plan.ts'
import { interruption } from './programs.ts'
import { PULL_SECRET } from './pull-secret.ts'
import { waitForRollout } from './rollout.ts'

/** Adds what it makes to `made`, for the message after a failure. */
export async function deliverImages(plan: Plan, options: Options, made: string[]): Promise<DeployedImages> {
  const { cluster, nodes, registry, installedTag } = plan
  const { isPlainHttp, importImage } = options
  if (plan.needsBuild) await buildImages(architecturesOf(nodes))
  const tag = contentTag()

  if (plan.needsNamespace) {
    made.push(`the namespace ${cluster.namespace}`)
    await step('preparing the namespace', () => prepareNamespace(cluster))
  }
  await removeImportPods(cluster)
  if (plan.pullSecret) {
    made.push(`the Secret ${PULL_SECRET}`)
    await cluster.apply(plan.pullSecret)
  }

  made.push(`the images ${tag} ${registry === undefined ? 'on the nodes' : `in ${registry}`}`)
  if (registry === undefined) await importImages(cluster, nodes.filter(isReady), { tag, installedTag, importImage })
  else {
    const target = new Registry({ registry, isPlainHttp }, tag)
    for (const name of IMAGES) await step(`pushing ${target.reference(name)}`, () => target.push(LAYOUT, name))
  }
  return { registry, tag }
}

/** Returns the problems that the cluster had before, and still has. */
export async function applyChange(plan: Plan, change: Change, images: DeployedImages): Promise<readonly string[]> {
  const { cluster, nodes, formerWebhooks } = plan
  const baseline = await step('recording what works now', () => readBaseline(cluster, change))
  if (change.commandLine) console.log(`\n  ${change.commandLine(images)}\n`)
  try {
    for (const name of formerWebhooks)
      await cluster.kubectl(['delete', '--ignore-not-found', `validatingwebhookconfiguration/${name}`])
    const notes = await step(`applying ${change.target}`, () => change.apply(images))
    if (notes) console.log(`\n${notes}\n`)
    await waitForRollout(cluster, change.objects, nodes.length)
    return await closingCheck(cluster, baseline)
  } finally {
    // After a failure too: Helm and kubectl only report a timeout, and the status has the cause.
    if (!interruption.signal.aborted) console.log(`\n${await cluster.statusText().catch(({ message }) => message)}`)
  }
}

async function prepareNamespace(cluster: Cluster): Promise<void> {
  const labels = {
    'pod-security.kubernetes.io/enforce': 'privileged',
    'pod-security.kubernetes.io/audit': 'privileged',
    'pod-security.kubernetes.io/warn': 'privileged',
  }
  await cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: cluster.namespace, labels } })
  // The API server refuses Pods until the controller manager has made this account.
  for (let attempt = 0; attempt < 30; attempt++) {
    if (await cluster.kubectl(['get', 'serviceaccount', 'default', '--ignore-not-found'])) return
    await sleep(1000)
  }
  throw new Error(
    `${cluster.namespace} has no ServiceAccount default: it is being deleted, or kube-controller-manager is down`,
  )
}
