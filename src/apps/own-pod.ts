/**
 * Identifies the Pod of this process, and recognizes those that were written for upstream.
 *
 * Before 0.16, upstream served its metrics without TLS and without a token. The probes, monitors and proxies of those
 * releases can read them in no other way. In every other Pod, and outside a Pod, metrics need TLS and a token.
 */
import { type Access, type ApiServerWait, type OwnPod, podOfToken } from '../adapters/kube/index.ts'
import { ipAddressPools, type PodResource, pods } from '../api/index.ts'
import { KubeError } from '../ports/index.ts'

export interface OwnPodQuery {
  readonly contact: Pick<ApiServerWait, 'retry'>
  readonly access: Pick<Access, 'source' | 'identity'>
  readonly namespace: string
  /** The value of `--pod-name`, which may be empty. */
  readonly name: string
  /** The port of the metrics. */
  readonly port: number
}

export interface FoundPod extends OwnPod {
  readonly hasPlainMetrics: boolean
}

/** What upstream called the ports of its metrics before 0.16. Since then, their names end in `https`, as ours do. */
const PLAIN_PORT_NAMES = ['monitoring', 'frrmetrics']

/** Waits until the API server answers. Rejects if the Pod is not known. */
export async function findOwnPod(query: OwnPodQuery): Promise<FoundPod> {
  const { contact, namespace, name, port } = query
  const running = await podOfToken(query.access)
  if (name !== '' || running === undefined)
    return describe(await contact.retry(kube => kube.get(pods, { namespace, name })), running, port)
  const pod = await readIfPermitted(query, running.name)
  // Since 0.16, every Pod tells the daemon its name, and every Role lets the daemon read that Pod.
  return pod === undefined ? { ...running, hasPlainMetrics: true } : describe(pod, running, port)
}

function describe(pod: PodResource, running: OwnPod | undefined, port: number): FoundPod {
  const uid = pod.metadata.uid ?? ''
  // A process outside of any Pod can name one too.
  const runsInIt = uid === running?.uid
  return {
    name: pod.metadata.name,
    uid,
    account: pod.spec?.serviceAccountName ?? 'default',
    hasPlainMetrics: runsInIt && declaresPlainMetrics(pod, port),
  }
}

/** Undefined if the Role does not allow it. */
async function readIfPermitted({ contact, namespace }: OwnPodQuery, name: string): Promise<PodResource | undefined> {
  // A starting API server refuses everything until it has read the Roles. Every release may list its pools, so after
  // that has succeeded, a refusal is final.
  await contact.retry(kube => kube.list(ipAddressPools, { namespace }))
  return await contact.retry(kube =>
    kube.get(pods, { namespace, name }).catch(error => {
      if (error instanceof KubeError && error.code === 'FORBIDDEN') return undefined
      throw error
    }),
  )
}

/**
 * The name of the port decides, because the charts let users change its number and turn the probes off. A Pod of a
 * later release may have been given the old name for the sake of a PodMonitor. Then its probes show that.
 */
function declaresPlainMetrics({ spec }: PodResource, port: number): boolean {
  const containers = spec?.containers ?? []
  const declared = containers.flatMap(({ ports = [] }) => ports).filter(({ containerPort }) => containerPort === port)
  const hasOldName = declared.length > 0 && declared.every(({ name = '' }) => PLAIN_PORT_NAMES.includes(name))
  const daemon = containers.find(({ name }) => name === 'speaker' || name === 'controller')
  const probes = [daemon?.livenessProbe, daemon?.readinessProbe].filter(probe => probe !== undefined)
  return hasOldName && probes.every(({ httpGet }) => httpGet?.path === '/metrics' && httpGet.scheme !== 'HTTPS')
}
