/** Lets one node pull the images, while the old Pods still serve. */
import { Interrupted, sleep } from '../../ports/index.ts'
import type { Cluster } from '../cluster.ts'
import { type Finding, failure, warning } from '../finding.ts'
import type { Pod } from '../objects.ts'
import type { Host } from '../request.ts'
import { removeTemporaryPods } from './temporary-pods.ts'

const TIMEOUT_MS = 5 * 60_000
const AGAIN_MS = 1000

const notKnown = (cause: string) => [warning(`it is not known whether the nodes can pull the images: ${cause}`)]

/** Only a failed pull is an error. A policy may refuse this Pod and admit the real ones. */
export async function testPull(host: Host, cluster: Cluster, pod: Pod): Promise<Finding[]> {
  const created: string[] = []
  try {
    const answer = await cluster.withObjects<Pod>(['create'], [pod]).catch((error: Error) => error)
    if (answer instanceof Interrupted) throw answer
    if (answer instanceof Error) return notKnown(answer.message)
    const { name } = answer[0]!.metadata
    created.push(name)
    return await waitForPull(host, cluster, name, pod.spec?.nodeName)
  } finally {
    await removeTemporaryPods(host, cluster, created)
  }
}

async function waitForPull({ clock }: Host, cluster: Cluster, name: string, node?: string): Promise<Finding[]> {
  for (const deadline = clock.monotonic() + TIMEOUT_MS; clock.monotonic() < deadline;) {
    const [pod] = await cluster.get<Pod>('pods', `--field-selector=metadata.name=${name}`)
    const waiting = pod?.status?.containerStatuses?.flatMap(({ state }) => state?.waiting ?? [])
    const failed = waiting?.find(({ reason = '' }) => reason.includes('Image'))
    if (failed) {
      const remedy = '--images names another registry, or an archive'
      return [failure('image-pull', `${node} cannot pull the images. ${remedy}.\n${failed.message}`)]
    }
    if (waiting?.length === 0) return []
    if (pod === undefined || pod.status?.phase === 'Failed') return notKnown(pod?.status?.message ?? 'the Pod is gone')
    await sleep(clock, AGAIN_MS)
  }
  return [failure('image-pull', `${node} has not pulled the images within ${TIMEOUT_MS / 60_000} minutes`)]
}
