/**
 * Creates the objects of a cluster with MetalLB: the manifests in `deploy/`, the Nodes, and the Pods of the daemons.
 */
import { readdirSync } from 'node:fs'
import { join, resolve } from 'node:path'
import type { KubeClient } from '../../adapters/kube/index.ts'
import { nodes, type PodResource, pods } from '../../api/kubernetes/index.ts'
import { CONTROL_ADDRESS, type NodePlan, type Plan } from '../network/topology.ts'
import { ROOT } from '../programs.ts'
import { Applier, readManifest } from './apply.ts'
import { controllerObject, daemonStatus, nodeObject, nodeStatus, speakerObject } from './objects.ts'

const CRDS = 'deploy/crds'
const crds = () =>
  readdirSync(join(ROOT, CRDS))
    .filter(file => file !== 'kustomization.yaml')
    .map(file => `${CRDS}/${file}`)

interface Content {
  /** Must be false without a controller, because webhooks that do not respond block all configuration. */
  readonly webhooks: boolean
  /** Further manifest files. */
  readonly manifests: readonly string[]
}

export async function populate(kube: KubeClient, plan: Plan, { webhooks, manifests }: Content): Promise<void> {
  const applier = new Applier(kube)
  const apply = (...paths: string[]) => applier.apply(paths.flatMap(path => readManifest(resolve(ROOT, path))))
  await apply('deploy/manifests/namespace.yaml', ...crds(), 'deploy/manifests/rbac.yaml')
  await apply(...manifests)
  await apply('deploy/manifests/controller.yaml')
  for (const node of plan.nodes) await createNode(kube, node)
  await createPod(kube, controllerObject(), 'controller', CONTROL_ADDRESS)
  if (webhooks) await apply('deploy/manifests/webhooks.yaml')
}

/** Creates the Node and the Pod of its speaker. */
export async function createNode(kube: KubeClient, node: NodePlan): Promise<void> {
  const { metadata } = await kube.create(nodes, nodeObject(node))
  await kube.patch(nodes, metadata, { type: 'merge', body: nodeStatus(node, true) }, 'status')
  await createPod(kube, speakerObject(node), 'speaker', node.address)
}

export async function createPod(kube: KubeClient, pod: PodResource, component: string, address: string): Promise<void> {
  const { metadata } = await kube.create(pods, pod)
  const body = daemonStatus(component, address, true)
  await kube.patch(pods, metadata, { type: 'merge', body }, 'status')
}
