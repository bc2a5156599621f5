/** Fills the API server with what exists before the first row. */

import { hash } from 'node:crypto'
import { cpSync, existsSync, renameSync } from 'node:fs'
import { join } from 'node:path'
import { endpointSlices, nodes, services } from '../../src/api/index.ts'
import { readManifest } from '../../src/lab/apply.ts'
import { Applier, waitFor } from '../../src/lab/index.ts'
import { controllerObject } from '../../src/lab/objects.ts'
import { createPod } from '../../src/lab/populate.ts'
import { ROOT } from '../../src/lab/programs.ts'
import { CONTROL_ADDRESS } from '../../src/lab/topology.ts'
import { type Cluster, UPSTREAM } from './cluster.ts'
import { balancerAddress, balancerName, balancerOf, configuration, nodeOf, sliceOf } from './objects.ts'

const WRITERS = 16
/** No webhooks: without kube-proxy the API server would not reach them. */
const INSTALLED_KINDS = /^(Namespace|CustomResourceDefinition|ServiceAccount|(Cluster)?Role(Binding)?)$/

export async function install(cluster: Cluster): Promise<void> {
  const { kube, plan, options } = cluster
  await startWithServices(cluster)
  const applier = new Applier(kube)
  const objects = readManifest(manifestOf(cluster)).filter(({ kind = '' }) => INSTALLED_KINDS.test(kind))
  for (const object of objects) delete (object as { spec?: { conversion?: object } }).spec?.conversion
  await applier.apply(objects)
  for (const node of plan.nodes) {
    await kube.create(nodes, nodeOf(node))
    await cluster.createSpeakerPod(node)
  }
  await createPod(kube, controllerObject(), 'controller', CONTROL_ADDRESS)
  const configure = () => applier.apply(configuration(options.bgp ? plan.router.address : undefined)).then(() => true)
  await waitFor(() => configure().catch(() => false), 'the CRDs to be established')
}

function manifestOf({ implementation }: Cluster): string {
  return implementation === 'ours'
    ? join(ROOT, 'deploy/all-in-one/metallb-native.yaml')
    : join(UPSTREAM, 'metallb-native.yaml')
}

/** Thousands of Services take minutes, so etcd's data is kept in build/ for further runs. */
async function startWithServices({ server, kube, processes, options }: Cluster): Promise<void> {
  const content = hash('sha256', JSON.stringify([balancerOf(0), balancerAddress(0), sliceOf('')])).slice(0, 8)
  const kept = join(ROOT, `build/churn/etcd-${options.services}-${content}`)
  if (existsSync(kept)) cpSync(kept, server.file('etcd'), { recursive: true })
  else {
    await server.startEtcd()
    await server.start()
    let next = 0
    const write = async () => {
      for (let n = next++; n < options.services; n = next++) {
        const status = { loadBalancer: { ingress: [{ ip: balancerAddress(n) }] } }
        await kube.replace(services, { ...(await kube.create(services, balancerOf(n))), status }, 'status')
        await kube.create(endpointSlices, sliceOf(balancerName(n)))
      }
    }
    await Promise.all(Array.from({ length: WRITERS }, write))
    await server.kill()
    await processes.stop(({ name }) => name === 'etcd', 30_000)
    cpSync(server.file('etcd'), `${kept}.${process.pid}`, { recursive: true })
    renameSync(`${kept}.${process.pid}`, kept)
  }
  await server.startEtcd()
  await server.start()
}
