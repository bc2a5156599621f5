/** Carries out the plan. Each step can be repeated, so another run continues after a failure. */
import { ipAddressPools } from '../../api/index.ts'
import { Interrupted, sleep } from '../../ports/index.ts'
import { Cluster } from '../cluster.ts'
import { formatFinding, isError } from '../finding.ts'
import { type DeployedImages, hostOf, IMAGES, PULL_SECRET, referenceOf, referencesOf } from '../images.ts'
import { architecturesOf, belongsTo, containersOf, type Pod } from '../objects.ts'
import { type Action, type Change, checkPods, DEFAULT_POOL, type Plan } from '../plan/index.ts'
import { tryPods } from '../read/index.ts'
import type { Host, Request } from '../request.ts'
import { isComponent, isWorkload } from '../running.ts'
import { pullTestPod } from '../temporary-pods.ts'
import { readBaseline } from './baseline.ts'
import { closingCheck } from './closing-check.ts'
import { importImages, removeTemporaryPods } from './import.ts'
import { testPull } from './pull-test.ts'
import { waitForRollout } from './rollout.ts'
import { CannotHeal, StuckPods } from './stuck-pods.ts'
import { watched } from './watch.ts'

const POD_CHECK_INTERVAL_MS = 2000

/** Adds what it makes to `made`, for the message after a failure. */
export async function deliverImages(host: Host, request: Request, plan: Plan, made: string[]): Promise<DeployedImages> {
  const { delivery, change, pullTestNode } = plan
  const { importImage, wantsPullSecret } = request.options
  const cluster = new Cluster(host.programs, plan.place)
  const { registry } = delivery.images
  const tag = (await host.images?.prepare(architecturesOf(plan.nodes))) ?? delivery.images.tag
  const images = { registry, tag }

  if (plan.needsNamespace) {
    made.push(`the namespace ${cluster.namespace}`)
    await host.terminal.step('preparing the namespace', () => prepareNamespace(host, cluster))
    await requireAdmission(cluster, plan, importImage)
  }
  await removeTemporaryPods(host, cluster)
  if (registry !== undefined && wantsPullSecret) {
    made.push(`the Secret ${PULL_SECRET}`)
    await cluster.apply({
      apiVersion: 'v1',
      kind: 'Secret',
      metadata: { name: PULL_SECRET },
      type: 'kubernetes.io/dockerconfigjson',
      data: { '.dockerconfigjson': await host.registries.dockerConfigFor(hostOf(registry)) },
    })
  }

  if (delivery.importNodes.length > 0) {
    made.push(`the images ${tag} on the nodes`)
    const settings = { tag, installedTag: delivery.installed?.tag, importImage, ctrScript: request.product.ctrScript }
    await importImages(host, cluster, delivery.importNodes, settings)
  }
  if (delivery.method === 'push') {
    made.push(`the images ${tag} in ${registry}`)
    for (const name of IMAGES)
      await host.terminal.step(`pushing ${referenceOf(name, images)}`, () => host.images!.push(name, registry!, tag))
  }
  const speakers = change?.objects.filter(isWorkload).find(workload => isComponent(workload, 'speaker'))
  if (pullTestNode && speakers) await testPull(host, cluster, pullTestPod(pullTestNode, referencesOf(images), speakers))
  return images
}

/** Returns the problems that the cluster had before, and still has. */
export async function applyChange(host: Host, plan: Plan, change: Change, action: Action, images: DeployedImages) {
  const { terminal, clock } = host
  const cluster = new Cluster(host.programs, plan.place)
  const stuck = new StuckPods(cluster, clock)
  const [baseline] = await terminal.step('recording what works now', () =>
    Promise.all([readBaseline(host, cluster, change), stuck.start()]),
  )
  const workloads = change.objects.filter(isWorkload)
  const hasOurImage = (pod: Pod) => containersOf(pod).some(({ image = '' }) => referencesOf(images).includes(image))
  const isOfWorkload = (pod: Pod) => workloads.some(workload => belongsTo(pod, workload))
  // The change may be the cure for an old Pod, so those count only once it is applied.
  let isApplied = false
  const counts = (pod: Pod) =>
    stuck.isNew(pod) ? hasOurImage(pod) || isOfWorkload(pod) : isApplied && hasOurImage(pod) && isOfWorkload(pod)
  try {
    for (const name of plan.formerWebhooks)
      await cluster.kubectl(['delete', '--ignore-not-found', `validatingwebhookconfiguration/${name}`])
    const rollOut = async (stop: Promise<Error>) => {
      const notes = await terminal.step(`applying ${change.target}`, () => apply(host, cluster, action, stop))
      isApplied = true
      if (notes) terminal.print(`\n${notes}\n`)
      await waitForRollout(host, cluster, workloads, plan.nodes.length, stop)
    }
    await watched(clock, POD_CHECK_INTERVAL_MS, () => stuck.find(counts), rollOut)
    const oldProblems = await closingCheck(host, cluster, baseline)
    await printStatus(host, cluster)
    return oldProblems
  } catch (error) {
    // Helm and kubectl only report a timeout, and the status has the cause.
    if (!(error instanceof Interrupted || error instanceof CannotHeal)) await printStatus(host, cluster)
    throw error
  }
}

async function printStatus({ terminal }: Host, cluster: Cluster): Promise<void> {
  terminal.print(`\n${await cluster.statusText().catch(({ message }) => message)}`)
}

/** Returns notes for the user. */
async function apply({ programs }: Host, cluster: Cluster, action: Action, stop: Promise<Error>): Promise<string> {
  if (action.program === 'helm') {
    const output = await cluster.helm(action.argsFor(programs.chartFolder('metallb')), { stop })
    if (action.addresses.length > 0) await requireAddresses(cluster, action.addresses)
    return notesIn(output)
  }
  if (action.deletions.length > 0) await cluster.kubectl(['delete', '--ignore-not-found', ...action.deletions])
  // As in the user's own kubectl apply, this removes the fields that only the former manifests had.
  await cluster.withObjects(['apply'], action.objects)
  return ''
}

/** They warn of misspelt values. Their advice on waiting and on high availability is this command's to give. */
function notesIn(output: string): string {
  return (output.split('NOTES:')[1] ?? '')
    .replace(/^MetalLB is installed.*\n(\n {2}.*)+/m, '')
    .replace(/^High availability is off.*(\n.+)*/m, '')
    .trim()
}

/** The Job decides anew, and succeeds without the edit if a Service has got an address since the preview. */
export async function requireAddresses(cluster: Pick<Cluster, 'list' | 'namespace'>, addresses: readonly string[]) {
  const pools = await cluster.list(ipAddressPools, { namespace: cluster.namespace })
  const actual = pools.find(({ metadata }) => metadata.name === DEFAULT_POOL)?.spec?.addresses ?? []
  if (actual.join() === addresses.join()) return
  throw new Error(
    'the addresses were not applied, because the cluster changed during this run: ' +
      `the pool ${DEFAULT_POOL} has ${actual.join(', ') || 'no range'}`,
  )
}

/** Only now can the API server answer for the Pods in their own namespace. */
async function requireAdmission(cluster: Cluster, { change, delivery }: Plan, importImage: string): Promise<void> {
  const trials = await tryPods(cluster, change?.objects ?? [], delivery, importImage)
  const errors = checkPods(trials, { isNamespacePrepared: true }).filter(isError)
  if (errors.length > 0) throw new Error(['the new Pods cannot run.', ...errors.map(formatFinding)].join('\n'))
}

async function prepareNamespace({ clock }: Host, cluster: Cluster): Promise<void> {
  const labels = {
    'pod-security.kubernetes.io/enforce': 'privileged',
    'pod-security.kubernetes.io/audit': 'privileged',
    'pod-security.kubernetes.io/warn': 'privileged',
  }
  await cluster.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: cluster.namespace, labels } })
  // The API server refuses Pods until the controller manager has made this account.
  for (let attempt = 0; attempt < 30; attempt++) {
    if (await cluster.kubectl(['get', 'serviceaccount', 'default', '--ignore-not-found'])) return
    await sleep(clock, 1000)
  }
  throw new Error(
    `${cluster.namespace} has no ServiceAccount default: it is being deleted, or kube-controller-manager is down`,
  )
}
