/** Gathers what `explain` and `diagnose` say about a Service: objects from the API or from files, and the answers of speakers. */

import type { Access } from '../../adapters/kube/index.ts'
import { type PodResource, pods } from '../../api/index.ts'
import { objectKey } from '../../core/object.ts'
import type { Probes } from '../../inspect/diagnose/index.ts'
import { type Answers, type Cluster, clusterOf, NOT_ASKED } from '../../inspect/explain/index.ts'
import { type KubeApi, KubeError } from '../../ports/index.ts'
import { openBundle } from './bundle/file.ts'
import { leaseTroubleIn } from './controller-lease.ts'
import { readObjectFiles } from './files.ts'
import { installationIn, installationsBeside } from './installation.ts'
import { openCluster, readPermitted } from './live.ts'
import { type SpeakerFlags, speakerClient } from './speakers.ts'
import { webhookTroubleIn } from './webhook-check.ts'

export interface Sources extends SpeakerFlags {
  readonly file?: string[]
  readonly kubeconfig?: string
  readonly context?: string
  /** Nothing is tried out, not even whether the controller answers. */
  readonly passive?: boolean
}

export interface Facts {
  readonly cluster: Cluster
  readonly answers: Answers
  /** The results of earlier probes, from a bug report. */
  readonly probes?: Probes
  /** Of the cluster, with the namespace of MetalLB. Absent if the facts are from files. */
  readonly live?: { readonly access: Access; readonly kube: KubeApi; readonly namespace: string }
}

/** `key` is the Service, `installation` the namespace of MetalLB if it was given. @throws KubeError, CredentialsError, UnreadableFile */
export async function gatherFacts(values: Sources, key: string, installation: string | undefined): Promise<Facts> {
  const { file } = values
  const bundle = file?.length === 1 ? openBundle(file[0]!, key) : undefined
  if (bundle !== undefined) return bundle
  if (file !== undefined)
    return { cluster: clusterOf(readObjectFiles(file), await installationIn(installation)), answers: NOT_ASKED }
  const { access, kube } = await openCluster(values)
  const namespace = await installationIn(installation, kube)
  const isAlive = async () => values.passive || (await webhookTroubleIn(access, namespace)) === undefined
  const asking = async () => {
    const objects = await readPermitted(kube, namespace, key.split('/')[0]!)
    const [backends, answers] = await Promise.all([
      backendsOf(key, objects, kube),
      speakerClient(access, values).aboutService(key, objects.pods ?? []),
    ])
    return { objects: { ...objects, ...(backends && { backends }) }, answers }
  }
  const [{ objects, answers }, leaseTrouble, otherInstallations] = await Promise.all([
    asking(),
    leaseTroubleIn(kube, namespace, isAlive),
    installationsBeside(namespace, kube),
  ])
  return { live: { access, kube, namespace }, cluster: { ...objects, ...leaseTrouble, otherInstallations }, answers }
}

/** The Pods that the Service selects. Undefined if it has no selector, or if the user may not list them. @throws KubeError */
export async function backendsOf(
  key: string,
  { services }: Cluster,
  kube: Pick<KubeApi, 'list'>,
): Promise<PodResource[] | undefined> {
  const service = services.find(({ metadata }) => objectKey(metadata) === key)
  const labels = Object.entries(service?.spec?.selector ?? {}).map(([name, value]) => `${name}=${value}`)
  if (labels.length === 0) return undefined
  try {
    return await kube.list(pods, { namespace: key.split('/')[0]!, labelSelector: labels.join(',') })
  } catch (error) {
    if (error instanceof KubeError && error.code === 'FORBIDDEN') return undefined
    throw error
  }
}
