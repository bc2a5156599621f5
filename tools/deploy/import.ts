/** Imports the images into the containerd of each node, through a temporary Pod. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { packTar } from 'modern-tar'
import { LAYOUT, manifestOf, partsOf } from '../image/built.ts'
import { blobPath } from '../image/layout.ts'
import { step } from '../step.ts'
import { architectureOf, type Node, type Target } from './cluster.ts'
import { type DeployedImages, IMAGES, NO_REGISTRY } from './images.ts'
import { dataDirectoryOf } from './k3s.ts'

export const IMPORT_IMAGE = 'docker.io/library/busybox:1.37'
const APP = 'metallb-image-import'
export const IMPORT_SELECTOR = `--selector=app=${APP}`
/** If this command is killed, the Pod ends by itself. */
const MAX_POD_SECONDS = 900
/** kubelet's garbage collection spares images with this label. */
const PINNED = 'io.cri-containerd.pinned'
const NODE_CHECK_INTERVAL_MS = 5000

export const referenceOf = (name: string, { registry = NO_REGISTRY, tag }: Partial<DeployedImages>): string =>
  `${registry}/${name}:${tag}`

interface Import {
  readonly tag: string
  readonly installedTag: string | undefined
  /** The image of the temporary Pod. */
  readonly importImage: string
}

/** Runs `ctr` on a node. */
type Ctr = (args: readonly string[], input?: Buffer) => Promise<string>

export async function importImages(cluster: Target, nodes: readonly Node[], settings: Import): Promise<void> {
  for (const node of nodes)
    await step(`importing the images into ${node.metadata.name}`, async () => {
      const work = new AbortController()
      void abortWhenDown(cluster, node.metadata.name, work)
      try {
        const ctr = await startPod(cluster, node, settings.importImage, work.signal)
        await importWith(ctr, architectureOf(node), settings)
      } finally {
        work.abort()
        await removeImportPods(cluster)
      }
    })
}

/** kubectl would wait for minutes for a node that has died. */
async function abortWhenDown(cluster: Target, node: string, work: AbortController): Promise<void> {
  while (!work.signal.aborted) {
    const down = await cluster.downNodes().catch((): string[] => [])
    if (down.includes(node)) work.abort(new Error(`${node} is no longer ready. The next run skips it`))
    await sleep(NODE_CHECK_INTERVAL_MS, undefined, { ref: false })
  }
}

/** Also removes those of a run that was killed. It waits for no node, and only warns, to hide no other error. */
export async function removeImportPods(cluster: Target): Promise<void> {
  const args = ['delete', 'pods', IMPORT_SELECTOR, '--force', '--wait=false', '--request-timeout=20s']
  await cluster.kubectl(args, { isCleanup: true }).catch(error => {
    console.error(`warning: a Pod ${APP}-* may be left, which the next run removes: ${error.message}`)
  })
}

async function importWith(ctr: Ctr, architecture: string, { tag, installedTag = tag }: Import): Promise<void> {
  const listing = await ctr(['images', 'list', '--quiet', `labels."${PINNED}"==pinned`])
  const pinned = listing.split('\n').filter(reference => reference.startsWith(`${NO_REGISTRY}/`))
  const wanted = IMAGES.map(name => referenceOf(name, { tag }))
  // Only a complete import gets the label.
  if (wanted.every(reference => pinned.includes(reference))) return
  await ctr(['images', 'import', '-'], await archiveOf(architecture, tag))
  for (const reference of wanted) await ctr(['images', 'label', reference, `${PINNED}=pinned`])
  // A rollback needs the installed images. Older ones would fill the disk.
  const kept = [...wanted, ...IMAGES.map(name => referenceOf(name, { tag: installedTag }))]
  for (const reference of pinned) if (!kept.includes(reference)) await ctr(['images', 'label', reference, `${PINNED}=`])
}

/** An OCI archive with the images of one architecture. */
async function archiveOf(architecture: string, tag: string): Promise<Buffer> {
  const manifests = IMAGES.map(name => ({
    ...manifestOf(name, architecture)!,
    annotations: { 'io.containerd.image.name': referenceOf(name, { tag }) },
  }))
  const blobs = manifests.flatMap(manifest => {
    const { config, layers } = partsOf(manifest)
    return [manifest, config, ...layers].map(({ digest }) => blobPath(digest))
  })
  const entry = (name: string, body: Buffer) => ({ header: { name, size: body.length }, body })
  const files = ['oci-layout', ...new Set(blobs)].map(path => entry(path, readFileSync(join(LAYOUT, path))))
  const index = entry('index.json', Buffer.from(JSON.stringify({ schemaVersion: 2, manifests })))
  return Buffer.from(await packTar([...files, index]))
}

async function startPod(cluster: Target, node: Node, image: string, signal: AbortSignal): Promise<Ctr> {
  const manifest = JSON.stringify(podOn(node.metadata.name, image))
  const pod = await cluster.kubectl(['create', '--filename=-', '--output=jsonpath={.metadata.name}'], {
    input: manifest,
  })
  await cluster.kubectl(['wait', '--for=condition=Ready', '--timeout=2m', `pod/${pod}`], { signal }).catch(async () => {
    signal.throwIfAborted()
    const events = await cluster.kubectl(['get', 'events', `--field-selector=involvedObject.name=${pod}`])
    throw new Error(
      `the Pod for the import did not start. --import-image names another image, and --registry needs none.\n${events}`,
    )
  })
  const script = readFileSync(join(import.meta.dirname, 'node-ctr.sh'), 'utf8')
  const command = ['sh', '-c', script, 'sh', dataDirectoryOf(node)]
  return (args, input) =>
    cluster.kubectl(['exec', `--stdin=${input !== undefined}`, pod, '--', ...command, ...args], { input, signal })
}

function podOn(nodeName: string, image: string): object {
  const container = {
    name: 'import',
    image,
    command: ['sh', '-c', `trap exit TERM; sleep ${MAX_POD_SECONDS} & wait`],
    volumeMounts: [{ name: 'host', mountPath: '/host', readOnly: true }],
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'], add: ['SYS_CHROOT'] },
      seLinuxOptions: { type: 'spc_t' }, // SELinux keeps other containers from containerd's socket
    },
  }
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { generateName: `${APP}-`, labels: { app: APP } },
    spec: {
      nodeName,
      restartPolicy: 'Never',
      terminationGracePeriodSeconds: 1,
      automountServiceAccountToken: false,
      tolerations: [{ operator: 'Exists' }],
      containers: [container],
      volumes: [{ name: 'host', hostPath: { path: '/' } }],
    },
  }
}
