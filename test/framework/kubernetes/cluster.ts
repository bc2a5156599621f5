/** The cluster of this test process, which run.ts starts on its client. */
import assert from 'node:assert/strict'
import { writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { type Access, Connection, KubeClient, loadAccess } from '../../../src/adapters/kube/index.ts'
import { systemClock } from '../../../src/adapters/system/clock.ts'
import { systemRandom } from '../../../src/adapters/system/random.ts'
import { namespaces, type PodResource, pods, services } from '../../../src/api/index.ts'
import { Host, labDirectory, must, type Output, ownerOf, run } from '../../../src/lab/index.ts'
import { urlOf } from '../traffic/url.ts'
import { until } from '../until.ts'
import { planOf } from './setup/start.ts'

if (process.env.TEST_CLUSTER === undefined) throw new Error('this test needs a cluster: npm run test:cluster -- NAME')

export const NAMESPACE = 'metallb-system'
const SLOW_MS = 400_000
const NOT_FOUND = 404

export const plan = planOf(JSON.parse(process.env.TEST_CLUSTER))
/** A folder for files, which is removed with the cluster. */
export const dir = labDirectory(plan.name)
export const client = new Host(plan.client)
export const router = new Host(plan.router)
export const node = (name: string) => new Host(plan.nodes.find(candidate => candidate.name === name)!)

const access = await loadAccess({ kubeconfig: process.env.KUBECONFIG! })
export const kube = clientWith(access)

function clientWith(access: Access): KubeClient {
  return new KubeClient(new Connection({ access, clock: systemClock, userAgent: 'tests' }), systemRandom)
}

/** A client with a token of this ServiceAccount of MetalLB. */
export async function kubeOf(account: string, namespace = NAMESPACE): Promise<KubeClient> {
  const token = await kubectl('create', 'token', account, `--namespace=${namespace}`)
  const own = await loadAccess({ kubeconfig: process.env.KUBECONFIG! })
  return clientWith(Object.assign(own, { identity: async () => ({ token }) }))
}

/** Runs a script that must succeed, and returns its output. */
export async function shell(script: string, env: Readonly<Record<string, string>> = {}): Promise<string> {
  return (await must(['bash', '-e', '-o', 'pipefail', '-c', script], { env, timeoutMs: SLOW_MS })).trim()
}

/** In MetalLB's namespace, unless the arguments name another. */
export async function kubectl(...args: string[]): Promise<string> {
  return (await must(['kubectl', `--namespace=${NAMESPACE}`, ...args], { timeoutMs: SLOW_MS })).trim()
}

/** The flag for a kubeconfig whose user is made from the administrator. */
export async function kubeconfigFlag(change: (admin: object) => object): Promise<string> {
  const config = JSON.parse(await kubectl('config', 'view', '--raw', '--output=json'))
  config.users[0].user = change(config.users[0].user)
  const file = join(dir, 'user.kubeconfig')
  writeFileSync(file, JSON.stringify(config), { mode: 0o600 })
  return `--kubeconfig=${file}`
}

export function apply(yaml: string): Promise<string> {
  return must(['kubectl', 'apply', '-f', '-'], { input: `---\n${yaml}` })
}

/** Applies objects as soon as their webhook answers. */
export function configure(yaml: string): Promise<void> {
  return whenWebhookAnswers(() => apply(yaml))
}

/** Repeats the write until the webhook answers, which is a moment after its Pod is ready. */
export async function whenWebhookAnswers(write: () => Promise<unknown>): Promise<void> {
  const unlessEarly = (error: Error) => {
    if (!/failed calling webhook/.test(error.message)) throw error
  }
  await until(() => write().then(() => true, unlessEarly), 'the webhook to answer')
}

export function metallbctl(...args: string[]): Promise<Output> {
  return run([process.execPath, 'bin/metallbctl.js', ...args])
}

/** Rejects if the command fails. Returns its output. */
export async function mustRunMetallbctl(...args: string[]): Promise<string> {
  const { code, stdout, stderr } = await metallbctl(...args)
  assert.equal(code, 0, stdout + stderr)
  return stdout
}

/** The page at this address; undefined without an answer. */
export async function get(ip: string, from = client): Promise<string | undefined> {
  const { stdout } = await from.exec(['curl', '-sgf', '--connect-timeout', '1.5', '--max-time', '10', urlOf(ip)])
  // The web server shows addresses in brackets, and IPv4 addresses mapped to IPv6.
  return stdout.replace(/\[(?:::ffff:)?(.*)\]/, '$1').trim() || undefined
}

export function reach(ip: string, from = client): Promise<string> {
  return until(() => get(ip, from), `an answer of ${ip} at ${from.name}`)
}

/** Waits until the Service has its addresses. */
export function addressesOf(name: string): Promise<string[]> {
  return until(async () => {
    const { status } = await kube.get(services, { namespace: 'default', name })
    return status?.loadBalancer?.ingress?.map(({ ip }) => ip!)
  }, `an address for the Service ${name}`)
}

/** The node that answers ARP or NDP for the address. The router asks, so that the client's table stays as it is. */
export function owner(address: string): Promise<string | undefined> {
  return ownerOf(address, router, plan.nodes)
}

export function setServiceType(name: string, type: 'ClusterIP' | 'LoadBalancer'): Promise<unknown> {
  return kube.patch(services, { namespace: 'default', name }, { type: 'merge', body: { spec: { type } } })
}

/** The Pods of `controller`, `speaker` or another component of the manifests. */
export function podsOf(component: string): Promise<PodResource[]> {
  return kube.list(pods, { namespace: NAMESPACE, labelSelector: `component=${component}` })
}

export async function podOn(nodeName: string, component: string): Promise<string> {
  return (await podsOf(component)).find(({ spec }) => spec?.nodeName === nodeName)!.metadata.name
}

/** Waits until every workload of MetalLB has only Pods of its present template, and all of them are ready. */
export async function rolledOut(): Promise<void> {
  for (const name of (await kubectl('get', 'deployments,daemonsets', '--output=name')).split('\n'))
    await kubectl('rollout', 'status', '--timeout=5m', name).catch(async error => {
      throw new Error(`${error.message}\n${await kubectl('get', 'pods,events')}`)
    })
  await oldPodsEnded()
}

/** A controller that is terminating still answers the webhooks for some seconds. */
async function oldPodsEnded(): Promise<void> {
  const isEnding = ({ metadata }: PodResource) => metadata.deletionTimestamp !== undefined
  await until(async () => !(await kube.list(pods, { namespace: NAMESPACE })).some(isEnding), 'the old Pods to end')
}

const GLOBAL_KINDS = [
  'validatingwebhookconfigurations,validatingadmissionpolicies,validatingadmissionpolicybindings',
  'namespaces,crds,clusterroles,clusterrolebindings,priorityclasses',
].join()

/** MetalLB's objects outside namespaces, and its namespace. */
export async function globalObjects(): Promise<string[]> {
  const names = await kubectl('get', GLOBAL_KINDS, '-o', 'name')
  return names.split('\n').filter(name => /metallb|frr|return-path/.test(name))
}

/** Removes what an earlier scenario has left. */
export async function emptyCluster(): Promise<void> {
  await kubectl('delete', 'daemonsets,services', '--namespace=default', '--field-selector=metadata.name!=kubernetes')
  if ((await globalObjects()).length === 0) return
  // Discovery fails for a moment after a change of the CRDs, so it comes before their deletion.
  const collections = await until(() => namespacedCollections().catch(() => undefined), 'the kinds of the API')
  // The node agent removes its rules only if its DaemonSet is gone.
  await kubectl('delete', 'deployments,daemonsets,replicasets', '--all', '--wait=false')
  await kubectl('delete', 'pods', '--all', '--grace-period=1')
  const others = async () => (await globalObjects()).filter(name => name !== `namespace/${NAMESPACE}`)
  const left = await others()
  // kubectl would wait for one object after another, at five requests a second.
  if (left.length > 0) await kubectl('delete', '--ignore-not-found', '--wait=false', ...left)
  await until(async () => (await others()).length === 0, "MetalLB's global objects to go")
  const phase = await kubectl('get', 'namespace', NAMESPACE, '--ignore-not-found', '-o=jsonpath={.status.phase}')
  if (phase === 'Active') await removeNamespace(collections)
  else await kubectl('delete', 'namespace', NAMESPACE, '--ignore-not-found')
}

const NAMESPACE_PATH = `/api/v1/namespaces/${NAMESPACE}`

/** The path of each kind in MetalLB's namespace. */
async function namespacedCollections(): Promise<string[]> {
  const table = await kubectl('api-resources', '--namespaced', '--verbs=deletecollection', '--no-headers')
  return [...table.matchAll(/^(\S+) .*?(\S+) +true /gm)].map(([, plural, apiVersion]) =>
    apiVersion === 'v1' ? `${NAMESPACE_PATH}/${plural}` : `/apis/${apiVersion}/namespaces/${NAMESPACE}/${plural}`,
  )
}

/**
 * Does the work of Kubernetes' namespace controller, which would first wait for 5 s. That controller leaves a namespace
 * without a finalizer alone, so it cannot delete objects of the next installation either.
 */
async function removeNamespace(collections: readonly string[]): Promise<void> {
  const send = async (method: 'PUT' | 'DELETE', path: string, body?: string) => {
    const { status, text } = await kube.connection.request({ method, path, body })
    assert.ok(status < 300 || status === NOT_FOUND, `${method} ${path}: ${text}`)
  }
  const namespace = await kube.get(namespaces, { name: NAMESPACE })
  await send('PUT', `${NAMESPACE_PATH}/finalize`, JSON.stringify({ ...namespace, spec: {} }))
  await send('DELETE', NAMESPACE_PATH) // From now on, it admits no new object.
  await Promise.all(collections.map(path => send('DELETE', `${path}?gracePeriodSeconds=1`)))
  await until(async () => (await kube.list(pods, { namespace: NAMESPACE })).length === 0, 'the last Pods to end')
  await kubectl('delete', 'namespace', NAMESPACE, '--ignore-not-found')
}
