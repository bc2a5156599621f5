/**
 * The scene on real Kubernetes, and ways to break what only a real cluster has: workloads, permissions, the scheduler.
 */
import { netnsOf, run } from '../../../src/lab/index.ts'
import { configure, dir, kubectl, owner, plan, rolledOut } from '../../framework/kubernetes/cluster.ts'
import { BUSYBOX_IMAGE } from '../../framework/kubernetes/setup/components.ts'
import { until } from '../../framework/until.ts'
import { webServers } from '../../framework/workloads/index.ts'
import { CONFIGURATION } from '../configuration.ts'
import { document, service } from '../objects.ts'
import { all, Scene, type Undo } from '../scene.ts'
import { kubectlShows, type Symptom } from '../symptoms.ts'

/** MetalLB must be installed. */
export async function buildClusterScene(): Promise<Scene> {
  const scene = new Scene({
    plan,
    dir,
    kubeconfig: process.env.KUBECONFIG!,
    netns: machine => netnsOf(plan.name, machine),
    kubectl: args => run(['kubectl', ...args]),
    owner,
    close: async () => {},
  })
  await scene.start(async () => {
    await configure(CONFIGURATION + webServers('web'))
    await scene.kubectl('rollout', 'status', 'daemonset/web')
  })
  return scene
}

/** An address in the network of the nodes that no pool of the healthy state has. */
export const OFFICE = '192.168.10.243/32'

/** A node that has neither the address of `web` nor the API server. */
export async function bystander(scene: Scene): Promise<string> {
  return (await scene.othersThan(await scene.ownerOf())).at(-1)!
}

/** Adds a rule of nftables to the node that has the address of `web`. */
export async function onOwner(scene: Scene, hook: string, rule: string, priority?: number): Promise<Undo> {
  return scene.filter(await scene.ownerOf(), hook, rule, priority)
}

/** Sets a field that the spec of one of MetalLB's objects does not have yet. */
export function setField(scene: Scene, object: string, field: string, value: unknown): Promise<Undo> {
  return scene.patch(`${object} -n metallb-system`, { spec: { [field]: value } }, { spec: { [field]: null } })
}

type Component = 'controller' | 'speaker'

/** Changes an object in MetalLB's namespace, or in none, by a strategic merge patch. */
export async function change(object: string, patch: object): Promise<Undo> {
  const { metadata, status: _, ...fields } = JSON.parse(await kubectl('get', object, '--output=json'))
  await kubectl('patch', object, '--patch', JSON.stringify(patch))
  const before = Object.entries(fields).map(([name, value]) => ({ op: 'add', path: `/${name}`, value }))
  const labels = { op: 'add', path: '/metadata/labels', value: metadata.labels ?? {} }
  return () => kubectl('patch', object, '--type=json', '--patch', JSON.stringify([...before, labels]))
}

/** For what speakers read only when they start. */
export async function withNewSpeakers(undo: Undo): Promise<Undo> {
  const restart = () => kubectl('delete', 'pods', '--selector=component=speaker', '--grace-period=2')
  await restart()
  return all(() => restart().then(rolledOut), undo)
}

/** As if the speakers had been installed so: a rolling update would stop at the first Pod that fails. */
export async function changeSpeakerContainer(container: object): Promise<Undo> {
  const containers = [{ name: 'speaker', ...container }]
  return withNewSpeakers(await change('daemonset/speaker', { spec: { template: { spec: { containers } } } }))
}

const WEBHOOKS = 'validatingwebhookconfiguration/metallb-webhook-configuration'

/** Creates objects that the webhook would refuse, as happens while it is not registered. */
export async function createUnchecked(scene: Scene, yaml: string): Promise<Undo> {
  const names = (await kubectl('get', WEBHOOKS, '--output=jsonpath={.webhooks[*].name}')).split(' ')
  const webhooks = names.map(name => ({ name, objectSelector: { matchLabels: { checked: 'never' } } }))
  const register = await change(WEBHOOKS, { webhooks })
  const isPassed = async () => (await run(['kubectl', 'apply', '--dry-run=server', '-f-'], { input: yaml })).code === 0
  try {
    await until(isPassed, 'the API server to pass over the webhook')
    return await scene.create(yaml)
  } finally {
    await register()
  }
}

export function pod(name: string, spec: object = {}, container: object = {}, app = name): string {
  const server = { name: 'web', image: BUSYBOX_IMAGE, command: ['httpd', '-f', '-p', '8080', '-h', '/www'] }
  return document({
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name, labels: { app } },
    spec: { terminationGracePeriodSeconds: 0, containers: [{ ...server, ...container }], ...spec },
  })
}

/** A Service with one Pod of the same name. */
export function app(name: string, container: object): string {
  return pod(name, {}, container) + service(name, { selector: { app: name } })
}

/** The same with `externalTrafficPolicy: Local`, and the Pod on node3. */
export function localApp(name: string, container: object = {}): string {
  const spec = { selector: { app: name }, externalTrafficPolicy: 'Local' }
  return pod(name, { nodeName: 'node3' }, container) + service(name, spec)
}

export const podIsReady: Symptom = (scene, name) => scene.ready(name)

export function podShows(pattern: RegExp): Symptom {
  return (scene, name) => kubectlShows(`describe pod ${name}`, pattern)(scene, name)
}

export function podsShow(component: Component, pattern: RegExp): Symptom {
  return kubectlShows(`-n metallb-system get pods -l component=${component} -o json`, pattern)
}

export function logShows(component: Component, pattern: RegExp): Symptom {
  return kubectlShows(`-n metallb-system logs -l component=${component} --tail=50 --ignore-errors`, pattern)
}
