/** Asks Helm and the API server what the proposal would become, by dry runs on the server. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { Interrupted } from '../../ports/index.ts'
import { Cluster } from '../cluster.ts'
import { hostOf } from '../images.ts'
import { type Pod, titleOf, type Workload } from '../objects.ts'
import {
  type Delivery,
  hasSettings,
  IMPORTER,
  type PodTrial,
  type Proposal,
  type Situation,
  type Trial,
  type Validation,
} from '../plan/index.ts'
import type { Host, Request } from '../request.ts'
import { importPod } from '../temporary-pods.ts'
import { renderChart } from './chart.ts'
import { tryForGit } from './trial-for-git.ts'

const NOTHING: Trial = { objects: [], live: [], pods: [] }

export async function tryOut(host: Host, request: Request, situation: Situation, proposal: Proposal): Promise<Trial> {
  const cluster = new Cluster(host.programs, situation.place)
  const { delivery } = proposal
  const validate = () => validateLive(cluster, situation.running!.bgpMode)
  if (proposal.way === 'refusal') return NOTHING
  if (proposal.way === 'left alone') {
    const { objects, live, failure } = { ...NOTHING, ...(await tryForGit(host, situation, proposal)) }
    const pods = await tryPods(cluster, objects, delivery, request.options.importImage)
    return { objects, live, pods, failure, validation: await validate() }
  }

  const { registry } = delivery.images
  const login = delivery.method === 'push' ? await host.registries.checkLogin(registry!) : undefined
  // This rejects without a login, before the user is asked.
  if (registry && request.options.wantsPullSecret) await host.registries.dockerConfigFor(hostOf(registry))

  let { objects, live } = NOTHING
  if (proposal.way === 'helm') objects = await renderChart(host, situation, proposal.valueArgs, delivery.images)
  if (proposal.way === 'manifests') {
    const manifests = proposal.objectsWith(delivery.images)
    live = await cluster.withObjects(['get', '--ignore-not-found'], manifests.filter(hasSettings))
    objects = await cluster.withObjects(['apply', '--dry-run=server'], manifests)
  }
  const isSwitch = proposal.way !== 'images only' && proposal.verb === 'take over' && situation.running
  return {
    objects,
    live,
    pods: await tryPods(cluster, objects, delivery, request.options.importImage),
    validation: isSwitch ? await validate() : undefined,
    registryNeedsLogin: login?.needsLogin,
  }
}

/** Tries a Pod of each workload and Job, and the one that imports the images. */
export function tryPods(
  cluster: Cluster,
  objects: readonly KubeObject[],
  { importNodes: [node] }: Delivery,
  importImage: string,
): Promise<PodTrial[]> {
  const owners = objects.filter((object): object is Workload => 'template' in ((object as Workload).spec ?? {}))
  const trials = owners.map((owner): PodTrial => {
    const { metadata, spec } = owner.spec.template
    const generateName = `${owner.metadata.name}-`
    return { owner: titleOf(owner), sent: { metadata: { ...metadata, name: '', generateName }, spec } as Pod }
  })
  if (node) trials.push({ owner: IMPORTER, sent: importPod(node.metadata.name, importImage) })
  return Promise.all(trials.map(trial => tryPod(cluster, trial, objects)))
}

/** What this run will create is no reason to refuse. So the Pod is tried again without what the API server misses. */
async function tryPod(cluster: Cluster, trial: PodTrial, objects: readonly KubeObject[]): Promise<PodTrial> {
  const { sent, isElsewhere } = trial
  const namespace = `--namespace=${isElsewhere ? 'default' : cluster.namespace}`
  try {
    const pod = { ...sent, apiVersion: 'v1', kind: 'Pod' }
    const [admitted] = await cluster.withObjects<Pod>(['create', '--dry-run=server', namespace], [pod])
    return { ...trial, admitted }
  } catch (error) {
    if (error instanceof Interrupted) throw error
    const refusal = (error as Error).message.replace(
      /^.*?(is forbidden|error when creating "STDIN"): (pods \S+ is forbidden: )?/s,
      '',
    )
    const next = nextTry(trial, refusal, objects)
    return next ? tryPod(cluster, next, objects) : { ...trial, refusal }
  }
}

function nextTry(trial: PodTrial, refusal: string, objects: readonly KubeObject[]): PodTrial | undefined {
  const { sent, isElsewhere } = trial
  const { serviceAccountName, priorityClassName } = sent.spec ?? {}
  const creates = (title: string) => objects.some(object => titleOf(object) === title)
  const without = (fields: object) => ({ ...trial, sent: { ...sent, spec: { ...sent.spec, ...fields } } })
  if (!isElsewhere && /^namespaces \S+ not found/.test(refusal)) return { ...trial, isElsewhere: true }
  const isAccountComing = serviceAccountName && (isElsewhere || creates(`ServiceAccount ${serviceAccountName}`))
  if (isAccountComing && refusal.includes('error looking up service account'))
    return without({ serviceAccountName: undefined, serviceAccount: undefined })
  if (refusal.includes('no PriorityClass with name') && creates(`PriorityClass ${priorityClassName}`))
    return without({ priorityClassName: undefined })
  return undefined
}

function validateLive(cluster: Cluster, bgpMode: string): Promise<Validation> {
  return cluster.metallbctl(['validate', '--live', `--bgp-mode=${bgpMode}`]).then(
    output => ({ isValid: true, output: output.trim() }),
    ({ message }) => ({ isValid: false, output: message }),
  )
}
