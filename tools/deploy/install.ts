/** Carries out the plan. Each step can be repeated, so another run continues after a failure. */
import { setTimeout as sleep } from 'node:timers/promises'
import { LAYOUT } from '../image/built.ts'
import { Registry } from '../release/registry.ts'
import { step } from '../step.ts'
import type { Change } from './change.ts'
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

export async function applyChange({ cluster, nodes }: Plan, change: Change, images: DeployedImages): Promise<void> {
  const showStatus = async () => console.log(`\n${await cluster.status().catch(({ message }) => message)}\n`)
  if (change.commandLine) console.log(`\n  ${change.commandLine(images)}\n`)
  try {
    const notes = await step(`applying ${change.target}`, () => change.apply(images))
    if (notes) console.log(`\n${notes}\n`)
    await waitForRollout(cluster, change.objects, nodes.length)
  } catch (error) {
    // Helm and kubectl only report a timeout. The status has the cause.
    if (!interruption.signal.aborted) await showStatus()
    throw error
  }
  // The status fails for as long as a node with a speaker is off.
  if ((await cluster.downNodes()).length > 0) await showStatus()
  else console.log(`\n${await step('waiting for metallbctl status', () => cluster.status('--wait'))}`)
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
