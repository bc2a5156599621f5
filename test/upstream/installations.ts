/** Three installations in one cluster, with the shipped manifests but for namespace, class, ports and webhooks. */
import { type Manifest, parseManifests } from '../framework/deploy/manifests.ts'
import { apply, kubectl, NAMESPACE } from '../framework/kubernetes/cluster.ts'
import { untilCrdsAreEstablished, writeKustomization } from '../framework/kubernetes/installation.ts'
import { NEWEST_UPSTREAM } from '../framework/kubernetes/setup/releases.ts'
import { readUpstream, withOurImages } from '../framework/upstream-files.ts'
import { INSTALLATIONS, type Installation } from './results.ts'

interface Role extends Manifest {
  readonly rules?: { resources: string[]; verbs: string[] }[]
}

const PORTS = { metrics: 9120, health: 17472, memberlist: 7946, heartbeat: 7947 }
const ANY_PORT = new RegExp(`\\b(${Object.values(PORTS).join('|')})\\b`, 'g')

const MANIFESTS: Record<Installation, () => string | Promise<string>> = {
  upstream: () => readUpstream('metallb-native.yaml', NEWEST_UPSTREAM),
  default: () => kubectl('kustomize', 'deploy/native'),
  ha: () => kubectl('kustomize', writeKustomization('high-availability')),
}

/** The oldest minor version in whose Pods our images run. */
const OLD_UPSTREAM = '0.14.9'

export const namespaceOf = (installation: Installation): string => `metallb-${installation}`
export const classOf = (installation: Installation): string => `example.com/${installation}`

/** The installation's own port in place of a standard one. */
export function portOf(installation: Installation, standard: number): number {
  return standard + 10 * INSTALLATIONS.indexOf(installation)
}

export const MEMBERLIST_PORTS = INSTALLATIONS.map(installation => portOf(installation, PORTS.memberlist))
export const HEARTBEAT_PORTS = INSTALLATIONS.map(installation => portOf(installation, PORTS.heartbeat))

function applyObjects(objects: readonly object[]): Promise<string> {
  return apply(objects.map(object => JSON.stringify(object)).join('\n---\n'))
}

const isCrd = ({ kind }: Manifest) => kind === 'CustomResourceDefinition'

/** All share our CRDs, which have upstream's fields too. */
export async function install(installations: readonly Installation[], replacesOnlyImages: boolean): Promise<void> {
  const crds = parseManifests(await MANIFESTS.default()).filter(isCrd)
  await applyObjects(crds.map(crd => ({ ...crd, spec: { ...crd.spec, conversion: undefined } })))
  const manifests = { ...MANIFESTS }
  if (replacesOnlyImages) manifests.default = () => withOurImages(readUpstream('metallb-native.yaml', OLD_UPSTREAM))
  for (const installation of installations) await applyObjects(objectsOf(installation, await manifests[installation]()))
  await untilCrdsAreEstablished()
}

function objectsOf(installation: Installation, manifest: string): Manifest[] {
  const text = manifest
    .replaceAll(NAMESPACE, namespaceOf(installation))
    .replaceAll(ANY_PORT, port => String(portOf(installation, Number(port))))
  const objects = parseManifests(text).filter(one => !isCrd(one) && one.kind !== 'ValidatingWebhookConfiguration')
  const healthPort = `--health-probe-port=${portOf(installation, PORTS.health)}`
  const flags: Record<string, string[]> = {
    controller: [healthPort, '--webhook-mode=disabled'],
    speaker: [healthPort, `--ml-bindport=${portOf(installation, PORTS.memberlist)}`],
  }
  for (const container of objects.flatMap(({ spec }) => spec?.template?.spec.containers ?? [])) {
    const added = [`--lb-class=${classOf(installation)}`, ...(flags[container.name] ?? [])]
    Object.assign(container, { args: [...container.args!, ...added] })
  }
  if (installation === 'upstream') confineStatusWrites(objects, namespaceOf(installation))
  return objects
}

/** Upstream's speaker would delete the ServiceL2Statuses of the others without end, so it may write only its own. */
function confineStatusWrites(objects: readonly Role[], namespace: string): void {
  const rulesOf = (name: string) => objects.find(({ metadata, rules }) => rules && metadata.name === name)!.rules!
  for (const rule of rulesOf(`${namespace}:speaker`)) {
    if (!rule.resources.includes('servicel2statuses')) continue
    rulesOf('pod-lister').push({ ...rule })
    rule.verbs = ['get', 'list', 'watch']
  }
}
