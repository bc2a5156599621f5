/** Finds the namespaces in which MetalLB is installed. */
import { type PodResource, pods } from '../../api/index.ts'
import type { KubeApi } from '../../ports/index.ts'
import { ifReadable } from './fact.ts'
import { COMPONENT_LABELS, lbClassOf } from './pods.ts'

const USUAL = 'metallb-system'

/** Returns `given`, or else the namespace with speaker Pods, or else `metallb-system`. @throws KubeError */
export async function installationIn(given: string | undefined, kube?: Pick<KubeApi, 'list'>): Promise<string> {
  if (given !== undefined || kube === undefined) return given ?? USUAL
  const namespaces = new Set((await allSpeakers(kube)).map(({ metadata }) => metadata.namespace ?? USUAL))
  return namespaces.size === 0 || namespaces.has(USUAL) ? USUAL : [...namespaces].sort()[0]!
}

/**
 * Other namespaces with MetalLB speakers that handle the same class of Services. Empty if the user may not list Pods.
 * @throws KubeError
 */
export async function installationsBeside(namespace: string, kube: Pick<KubeApi, 'list'>): Promise<string[]> {
  const speakers = (await allSpeakers(kube)).filter(
    ({ metadata: { labels = {} } }) => labels.app === 'metallb' || labels['app.kubernetes.io/name'] === 'metallb',
  )
  const within = (name: string) => speakers.filter(({ metadata }) => metadata.namespace === name)
  const own = lbClassOf('speaker', within(namespace))
  const others = new Set(speakers.map(({ metadata }) => metadata.namespace ?? USUAL))
  others.delete(namespace)
  return [...others].filter(name => lbClassOf('speaker', within(name)) === own).sort()
}

async function allSpeakers(kube: Pick<KubeApi, 'list'>): Promise<PodResource[]> {
  const lists = COMPONENT_LABELS.map(label => ifReadable(kube.list(pods, { labelSelector: `${label}=speaker` })))
  return (await Promise.all(lists)).flatMap(list => list ?? [])
}
