/** Lets one node pull the images, while the old Pods still serve. */
import { Interrupted, sleep } from '../../ports/index.ts'
import type { Cluster } from '../cluster.ts'
import type { Pod } from '../objects.ts'
import type { Host } from '../request.ts'
import { removeTemporaryPods } from './import.ts'

const TIMEOUT_MS = 5 * 60_000
const AGAIN_MS = 1000

/** Rejects only if the pull fails. A policy may refuse this Pod and admit the real ones. */
export async function testPull(host: Host, cluster: Cluster, pod: Pod): Promise<void> {
  const { terminal, clock } = host
  const node = pod.spec?.nodeName
  try {
    const doubt = await terminal.step(`pulling the images on ${node}`, async () => {
      let created: Pod[]
      try {
        created = await cluster.withObjects<Pod>(['create'], [pod])
      } catch (error) {
        if (error instanceof Interrupted) throw error
        return (error as Error).message
      }
      for (const deadline = clock.monotonic() + TIMEOUT_MS; clock.monotonic() < deadline; ) {
        const [current] = await cluster.get<Pod>('pods', `--field-selector=metadata.name=${created[0]!.metadata.name}`)
        const waiting = current?.status?.containerStatuses?.flatMap(({ state }) => state?.waiting ?? [])
        const failed = waiting?.find(({ reason = '' }) => reason.includes('Image'))
        if (failed)
          throw new Error(
            `${node} cannot pull the images. --images names another registry, or an archive.\n${failed.message}`,
          )
        if (waiting?.length === 0) return undefined
        if (current === undefined || current.status?.phase === 'Failed')
          return current?.status?.message ?? 'the Pod is gone'
        await sleep(clock, AGAIN_MS)
      }
      throw new Error(`${node} has not pulled the images within ${TIMEOUT_MS / 60_000} minutes`)
    })
    if (doubt) terminal.print(`warning: it is not known whether the nodes can pull the images: ${doubt}`)
  } finally {
    await removeTemporaryPods(host, cluster)
  }
}
