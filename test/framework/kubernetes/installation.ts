/** Installations and configurations that several scenarios start from. */
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { type PodResource, pods } from '../../../src/api/index.ts'
import { PLACEHOLDER_REGISTRY } from '../../../src/core/kubernetes/images.ts'
import { saysConnectionsAreKept } from '../../../src/lab/index.ts'
import { writeAllInOne } from '../../../tools/manifests/release.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { parseManifests } from '../deploy/manifests.ts'
import { frrConfig, prepareRouter } from '../routers/bgp-router.ts'
import { Frr } from '../routers/frr.ts'
import { until } from '../until.ts'
import { peerYaml } from '../workloads/index.ts'
import {
  apply,
  dir,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE,
  plan,
  podOn,
  podsOf,
  rolledOut,
  router,
  shell,
} from './cluster.ts'
import { folderOf, type Release } from './setup/releases.ts'

/** The resource that makes the operator install MetalLB. */
export function metallbResource(spec: object = {}, name = 'metallb'): string {
  const metadata = { name, namespace: NAMESPACE }
  return JSON.stringify({ apiVersion: 'metallb.io/v1beta1', kind: 'MetalLB', metadata, spec })
}

/** Waits until the MetalLB resource is available. The error shows how far the operator has come. */
export async function installedByOperator(): Promise<void> {
  await kubectl('wait', '--for=condition=Available', '--timeout=5m', 'metallb/metallb').catch(async error => {
    const log = await kubectl('logs', '--tail=30', 'deployment/operator').catch(String)
    throw new Error(`${error.message}\n${await kubectl('get', 'pods,events')}\n${log}`)
  })
}

/** Installs a file of deploy/all-in-one on the empty cluster. */
export async function install(flavour: string): Promise<void> {
  await emptyCluster()
  await kubectl('apply', '-f', `deploy/all-in-one/metallb-${flavour}.yaml`)
  await rolledOut()
}

/** Returns the folder of a kustomization that has deploy/native and these components of deploy/. */
export function writeKustomization(...names: string[]): string {
  const folder = join(dir, names.join('+'))
  const deploy = relative(folder, 'deploy')
  mkdirSync(folder, { recursive: true })
  writeFileSync(
    join(folder, 'kustomization.yaml'),
    `{ resources: [${deploy}/native], components: [${names.map(name => `${deploy}/${name}`)}] }`,
  )
  return folder
}

export async function applyComponent(...names: string[]): Promise<void> {
  await kubectl('apply', '-k', writeKustomization(...names))
  await rolledOut()
}

/**
 * Gives the namespace's future Pods a CPU request if they have none, as upstream's. Without one, they stall for seconds
 * while applications with requests use up the machine.
 */
export async function requestCpuIn(namespace: string): Promise<void> {
  await apply(`
{ apiVersion: v1, kind: Namespace, metadata: { name: ${namespace} } }
---
apiVersion: v1
kind: LimitRange
metadata: { name: cpu, namespace: ${namespace} }
spec: { limits: [{ type: Container, defaultRequest: { cpu: 100m } }] }`)
}

/** Applies the manifests of an earlier release, with its images. */
export async function applyRelease(release: Release): Promise<void> {
  const retag = `s#image: .*metallb-ts/([a-z]+):.*#image: ${PLACEHOLDER_REGISTRY}/\\1:${release.commit}#`
  await shell(`kubectl kustomize '${folderOf(release)}/deploy' | sed -E '${retag}' | kubectl apply -f -`)
}

/**
 * Applies the manifests that the command prints. The controller is replaced, and the speakers keep running. A patch
 * beforehand would not stop their rollout, because the manifests set the update strategy again.
 */
export async function applyOnDelete(command: string): Promise<void> {
  const objects = parseManifests(await shell(command)).map(object =>
    object.kind === 'DaemonSet'
      ? { ...object, spec: { ...object.spec, updateStrategy: { type: 'OnDelete', rollingUpdate: null } } }
      : object,
  )
  await apply(objects.map(object => JSON.stringify(object)).join('\n---\n'))
  await kubectl('rollout', 'status', '--timeout=5m', 'deployment/controller')
}

/** Until then, addresses wait out a pause as they do without high availability. */
export async function untilConnectionsAreKept(namespace = NAMESPACE): Promise<void> {
  const areKept = async () => {
    const speakers = await kube.list(pods, { namespace, labelSelector: 'component=speaker' })
    const logOf = ({ metadata }: PodResource) =>
      kubectl('logs', '--namespace', namespace, metadata.name, '-c', 'speaker')
    return (await Promise.all(speakers.map(logOf))).every(saysConnectionsAreKept)
  }
  await until(() => areKept().catch(() => false), 'the node agents to keep connections')
}

/** `kubectl wait` fails at once for a new CRD that has no conditions yet. */
export async function untilCrdsAreEstablished(): Promise<void> {
  const areEstablished = () => kubectl('wait', '--for=condition=Established', 'crds', '--all').catch(() => false)
  await until(areEstablished, 'all CRDs to be established')
}

export async function imagesOf(component: string): Promise<string[]> {
  return (await podsOf(component)).map(({ spec }) => spec?.containers?.[0]?.image ?? '')
}

/** Waits until all images of MetalLB have this tag, and are rolled out. */
export async function runsOnly(tag: string): Promise<void> {
  await until(async () => {
    const images = await kubectl('get', 'deployments,daemonsets', '--output=jsonpath={..containers[*].image}')
    return images.split(' ').every(image => image.endsWith(`:${tag}`))
  }, `all workloads to have the tag ${tag}`)
  await rolledOut()
}

/** The shell examples in a section of a page. */
export function commandsOf(page: string, title: string): string[] {
  const section = readFileSync(page, 'utf8').split(`\n## ${title}\n`)[1]?.split('\n## ')[0]
  if (section === undefined) throw new Error(`${page} has no section "${title}"`)
  return scriptsIn(section)
}

/** Both steps of the guide's removal, for each kind of installation. */
export function removalScripts(scripts = commandsOf('docs/guide/upgrading.md', 'Remove MetalLB')) {
  const [ofHelm, ofManifests, secondStep] = scripts
  return { helm: `${ofHelm}${secondStep}`, manifests: `${ofManifests}${secondStep}` }
}

export function scriptsIn(markdown: string): string[] {
  return [...markdown.matchAll(/```sh\n(.*?)```/gs)].map(([, script]) => script!)
}

/** Runs the guide's commands. The images are on the nodes already, so of a release only the manifests are made. */
export async function installAsGuideSays(): Promise<void> {
  await emptyCluster()
  const [commands = ''] = commandsOf('docs/release.md', 'Install without high availability')
  const [, registry = ''] = commands.match(/--registry (\S+)/) ?? []
  writeAllInOne(join(dir, 'build/release'), { registry, version: VERSION })
  await shell(`cd ${dir}; npm() { :; }\n${commands}`)
  await rolledOut()
}

/** Starts FRR on the router, with a session to each node as in the BGP guide. */
export async function startRouter(moreConfig = ''): Promise<Frr> {
  await prepareRouter({ router })
  const frr = new Frr({ netns: router.netns, config: frrConfig({ plan }) + moreConfig, forwards: true })
  await frr.start()
  return frr
}

/** Waits until the router has exactly these IPv4 routes. */
export async function hasRoutes(frr: Frr, ...prefixes: string[]): Promise<void> {
  const wanted = prefixes.toSorted().join()
  await until(async () => (await frr.prefixes('ipv4')).sort().join() === wanted, `the router to have [${wanted}]`)
}

async function replaceSpeaker(node: string): Promise<void> {
  await kubectl('delete', 'pod', '--selector=component=speaker', `--field-selector=spec.nodeName=${node}`)
  await kubectl('wait', '--for=create', 'pod', '--selector=component=speaker', `--field-selector=spec.nodeName=${node}`)
}

/** Deletes the speaker's Pod, and waits until the next one is ready. */
export async function restartSpeaker(node: string): Promise<void> {
  await replaceSpeaker(node)
  await kubectl('wait', '--for=condition=Ready', '--timeout=4m', 'pod', '--selector=component=speaker')
}

/** Deletes the speaker's Pod, and waits until the next one fails its readiness probe for this cause. */
export async function restartSpeakerUnready(node: string, cause: RegExp): Promise<void> {
  await replaceSpeaker(node)
  const pod = await podOn(node, 'speaker')
  await until(async () => {
    const log = await kubectl('logs', pod, '--container=speaker').catch(() => '') // the container may not run yet
    return log.split('\n').some(line => line.includes('"not ready"') && cause.test(line))
  }, `a speaker that is unready because of ${cause}`)
}

/** The Secret of this BGPPeer does not exist. */
export const INVALID_PEER = peerYaml('invalid', plan.client.address, 'passwordSecret: { name: absent }')
