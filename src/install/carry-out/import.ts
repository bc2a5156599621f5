/** Imports the images into the containerd of each node, through a temporary Pod. */
import { Interrupted } from '../../ports/index.ts'
import type { Cluster } from '../cluster.ts'
import { IMAGES, NO_REGISTRY, referenceOf, referencesOf } from '../images.ts'
import { dataDirectoryOf } from '../k3s.ts'
import { architectureOf, type Node } from '../objects.ts'
import type { Host } from '../request.ts'
import { importPod } from '../temporary-pods.ts'
import { removeTemporaryPods } from './temporary-pods.ts'
import { watched } from './watch.ts'

/** kubelet's garbage collection spares images with this label. */
const PINNED = 'io.cri-containerd.pinned'
const NODE_CHECK_INTERVAL_MS = 5000

type Target = Pick<Cluster, 'kubectl' | 'downNodes' | 'namespace'>

interface Import {
  readonly tag: string
  readonly installedTag: string | undefined
  /** The image of the temporary Pod. */
  readonly importImage: string
  readonly ctrScript: string
}

/** Runs `ctr` on a node. */
type Ctr = (args: readonly string[], input?: Uint8Array) => Promise<string>

export async function importImages(
  host: Pick<Host, 'images' | 'terminal' | 'clock'>,
  cluster: Target,
  nodes: readonly Node[],
  settings: Import,
) {
  const references = new Map(IMAGES.map(name => [name, referenceOf(name, settings)]))
  for (const node of nodes) {
    const { name } = node.metadata
    // kubectl would wait for minutes for a node that has died.
    const findDeath = async () =>
      (await cluster.downNodes()).includes(name)
        ? new Error(`${name} is no longer ready. The next run skips it`)
        : undefined
    const created: string[] = []
    const work = async (stop: Promise<Error>) => {
      const input = JSON.stringify(importPod(name, settings.importImage))
      const pod = await cluster.kubectl(['create', '--filename=-', '--output=jsonpath={.metadata.name}'], { input })
      created.push(pod)
      const ctr = await ctrIn(cluster, pod, ['sh', '-c', settings.ctrScript, 'sh', dataDirectoryOf(node)], stop)
      await importWith(ctr, () => host.images!.archive(architectureOf(node), references), settings)
    }
    await host.terminal.step(`importing the images into ${name}`, () =>
      watched(host.clock, NODE_CHECK_INTERVAL_MS, findDeath, work).finally(() =>
        removeTemporaryPods(host, cluster, created),
      ),
    )
  }
}

async function importWith(ctr: Ctr, archive: () => Promise<Uint8Array>, { tag, installedTag = tag }: Import) {
  const listing = await ctr(['images', 'list', '--quiet', `labels."${PINNED}"==pinned`])
  const pinned = listing.split('\n').filter(reference => reference.startsWith(`${NO_REGISTRY}/`))
  const wanted = referencesOf({ tag })
  // Only a complete import gets the label.
  if (wanted.every(reference => pinned.includes(reference))) return
  await ctr(['images', 'import', '-'], await archive())
  for (const reference of wanted) await ctr(['images', 'label', reference, `${PINNED}=pinned`])
  // A rollback needs the installed images. Older ones would fill the disk.
  const kept = [...wanted, ...referencesOf({ tag: installedTag })]
  for (const reference of pinned) if (!kept.includes(reference)) await ctr(['images', 'label', reference, `${PINNED}=`])
}

/** Waits until the Pod runs. `command` runs ctr in it. */
async function ctrIn(cluster: Target, pod: string, command: readonly string[], stop: Promise<Error>): Promise<Ctr> {
  await cluster
    .kubectl(['wait', '--for=condition=Ready', '--timeout=2m', `pod/${pod}`], { stop })
    .catch(async error => {
      if (error instanceof Interrupted) throw error
      // If the node has died, this rejects with that cause.
      const events = await cluster.kubectl(['get', 'events', `--field-selector=involvedObject.name=${pod}`], { stop })
      throw new Error(
        'the Pod for the import did not start. --import-image names another image, ' +
          `and --registry needs none.\n${events}`,
      )
    })
  const explain = (error: Error) => {
    if (!/chroot: .*No such file/.test(error.message)) throw error
    throw new Error('the node has no ctr that could import images: add --registry', { cause: error })
  }
  return (args, input) =>
    cluster
      .kubectl(['exec', `--stdin=${input !== undefined}`, pod, '--', ...command, ...args], { input, stop })
      .catch(explain)
}
