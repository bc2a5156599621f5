/** Imports the images into the containerd of each node, through a temporary Pod. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { packTar } from 'modern-tar'
import { LAYOUT, manifestOf, partsOf } from '../image/built.ts'
import { blobPath } from '../image/layout.ts'
import { step } from '../step.ts'
import { architectureOf, type Cluster, type Node } from './cluster.ts'
import { IMAGES, NO_REGISTRY } from './images.ts'

export const IMPORT_IMAGE = 'docker.io/library/busybox:1.37'
const APP = 'metallb-image-import'
export const IMPORT_SELECTOR = `--selector=app=${APP}`
/** If this command is killed, the Pod ends by itself. */
const MAX_POD_SECONDS = 900
/** kubelet's garbage collection spares images with this label. */
const PINNED = 'io.cri-containerd.pinned'

const referenceOf = (name: string, tag: string) => `${NO_REGISTRY}/${name}:${tag}`

/** Runs `ctr` on a node. */
type Ctr = (args: readonly string[], input?: Buffer) => Promise<string>

export async function importImages(cluster: Cluster, nodes: readonly Node[], tag: string, installedTag = tag) {
  for (const node of nodes)
    await step(`importing the images into ${node.metadata.name}`, async () => {
      try {
        await importWith(await startPod(cluster, node), architectureOf(node), tag, installedTag)
      } finally {
        await removeImportPods(cluster)
      }
    })
}

/** Also removes those of a run that was killed. */
export async function removeImportPods(cluster: Cluster): Promise<void> {
  const args = ['delete', 'pods', IMPORT_SELECTOR, '--timeout=1m', '--request-timeout=1m']
  await cluster.kubectl(args, { isCleanup: true }).catch(error => {
    throw new Error(`a Pod ${APP}-* may be left, which the next run removes: ${error.message}`)
  })
}

async function importWith(ctr: Ctr, architecture: string, tag: string, installedTag: string): Promise<void> {
  const listing = await ctr(['images', 'list', '--quiet', `labels."${PINNED}"==pinned`])
  const pinned = listing.split('\n').filter(reference => reference.startsWith(`${NO_REGISTRY}/`))
  const wanted = IMAGES.map(name => referenceOf(name, tag))
  // Only a complete import gets the label.
  if (wanted.every(reference => pinned.includes(reference))) return
  await ctr(['images', 'import', '-'], await archiveOf(architecture, tag))
  for (const reference of wanted) await ctr(['images', 'label', reference, `${PINNED}=pinned`])
  // A rollback needs the installed images. Older ones would fill the disk.
  const kept = [...wanted, ...IMAGES.map(name => referenceOf(name, installedTag))]
  for (const reference of pinned) if (!kept.includes(reference)) await ctr(['images', 'label', reference, `${PINNED}=`])
}

/** An OCI archive with the images of one architecture. */
async function archiveOf(architecture: string, tag: string): Promise<Buffer> {
  const manifests = IMAGES.map(name => ({
    ...manifestOf(name, architecture)!,
    annotations: { 'io.containerd.image.name': referenceOf(name, tag) },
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

async function startPod(cluster: Cluster, node: Node): Promise<Ctr> {
  const manifest = JSON.stringify(podOn(node.metadata.name))
  const pod = await cluster.kubectl(['create', '--filename=-', '--output=jsonpath={.metadata.name}'], {
    input: manifest,
  })
  await cluster.kubectl(['wait', '--for=condition=Ready', '--timeout=2m', `pod/${pod}`]).catch(async () => {
    const events = await cluster.kubectl(['get', 'events', `--field-selector=involvedObject.name=${pod}`])
    throw new Error(`the Pod for the import did not start. With --registry, none is needed.\n${events}`)
  })
  const script = readFileSync('tools/deploy/node-ctr.sh', 'utf8')
  return (args, input) =>
    cluster.kubectl(['exec', `--stdin=${input !== undefined}`, pod, '--', 'sh', '-c', script, 'sh', ...args], { input })
}

function podOn(nodeName: string): object {
  const container = {
    name: 'import',
    image: IMPORT_IMAGE,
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
