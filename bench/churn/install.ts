/** Fills the API server with what exists before the first row. */

import { join } from 'node:path'
import { nodes } from '../../src/api/index.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { parseManifest, readManifest } from '../../src/lab/cluster/apply.ts'
import { controllerObject } from '../../src/lab/cluster/objects.ts'
import { createPod } from '../../src/lab/cluster/populate.ts'
import { Applier, waitFor } from '../../src/lab/index.ts'
import { CONTROL_ADDRESS } from '../../src/lab/network/topology.ts'
import { ROOT } from '../../src/lab/programs.ts'
import { readUpstream } from '../../test/framework/upstream-files.ts'
import { type Cluster, UPSTREAM_VERSION } from './cluster.ts'
import { configuration, nodeOf } from './objects.ts'
import { seedServices } from './seed.ts'

/** No webhooks: without kube-proxy the API server would not reach them. */
const INSTALLED_KINDS = /^(Namespace|CustomResourceDefinition|ServiceAccount|(Cluster)?Role(Binding)?)$/

export async function install(cluster: Cluster): Promise<void> {
  const { kube, server, plan, options } = cluster
  await server.startEtcd()
  await server.start()
  const applier = new Applier(kube)
  const objects = manifestOf(cluster).filter(({ kind = '' }) => INSTALLED_KINDS.test(kind))
  for (const object of objects) delete (object as { spec?: { conversion?: object } }).spec?.conversion
  await applier.apply(objects)
  await seedServices(kube, options.services)
  for (let n = 0; n < options.present; n++) await cluster.addNode(options.nodes + n)
  for (const node of plan.nodes) {
    await kube.create(nodes, nodeOf(node))
    await cluster.createSpeakerPod(node)
  }
  await createPod(kube, controllerObject(['--webhook-mode=disabled']), 'controller', CONTROL_ADDRESS)
  const configure = () => applier.apply(configuration(options.bgp ? plan.router.address : undefined)).then(() => true)
  await waitFor(() => configure().catch(() => false), 'the CRDs to be established')
}

function manifestOf({ implementation }: Cluster): KubeObject[] {
  return implementation === 'ours'
    ? readManifest(join(ROOT, 'deploy/all-in-one/metallb-native.yaml'))
    : parseManifest(readUpstream('metallb-native.yaml', UPSTREAM_VERSION), "upstream's manifest")
}
