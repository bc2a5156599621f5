/** The objects that a MetalLB resource specifies: those of the manifests in deploy, with its settings. */
import type { BgpBackend, MetalLBSpec, PodTemplate } from '../../api/index.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { removalBindings } from './fast-endpoint-removal.ts'
import { removalDelayOf, withHighAvailability } from './high-availability.ts'
import { APPLIED, appliedType } from './kinds.ts'
import {
  type Container,
  mapContainers,
  onNodes,
  withFlag,
  withPullSecrets,
  withSettings,
  withVariable,
} from './pods.ts'

/** The objects of each flavour in deploy, and of the return path. */
export type Flavours = Readonly<Record<Exclude<BgpBackend, 'frr-k8s-external'> | 'return-path', readonly KubeObject[]>>

/** What the operator was started with. */
export interface OperatorSettings {
  readonly namespace: string
  /** Images by their repository in the manifests. An empty one changes nothing. */
  readonly images: Readonly<Record<string, string>>
  /** For resources that do not set one. */
  readonly bgpBackend: BgpBackend
  /** The namespace of a frr-k8s that was installed separately. */
  readonly frrK8sNamespace: string
  /** Flags of the TLS ports, by name. Empty ones are left out. */
  readonly tls: Readonly<Record<string, string>>
}

/** Marks what the operator may delete again. */
export const MANAGED_BY = { 'app.kubernetes.io/managed-by': 'metallb-operator' }

/** The name of its DaemonSet. */
export const FRR_K8S = 'frr-k8s-daemon'

/** In the order in which to apply them. frr-k8s is before the speaker, whose old mode decides where it may start. */
export function desiredObjects(given: MetalLBSpec, flavours: Flavours, settings: OperatorSettings): KubeObject[] {
  const spec = withHighAvailability(given)
  const backend = spec.bgpBackend ?? settings.bgpBackend
  const objects = backend === 'frr-k8s-external' ? flavours['frr-k8s'].filter(isOfMetalLB) : flavours[backend]
  const order = (object: KubeObject) => APPLIED.indexOf(appliedType(object)!)
  const bindings = removalBindings(spec, settings.namespace)
  const hasAgent = spec.keepConnections || spec.returnPath || spec.avoidDeadNodes || spec.ping
  const agent = hasAgent ? flavours['return-path'] : []
  return [...agent, ...objects, ...bindings]
    .filter(object => appliedType(object) !== undefined)
    .map(object =>
      inNamespace(
        withPods(object, pod => adapt(pod, object.metadata.name, spec, settings)),
        settings,
      ),
    )
    .sort((a, b) => order(a) - order(b) || Number(isOfMetalLB(a)) - Number(isOfMetalLB(b)))
}

/** Excludes the objects of frr-k8s, which the flavour includes. */
const isOfMetalLB = ({ metadata }: KubeObject) => metadata.labels?.app !== 'frr-k8s'

export function withPods(object: KubeObject, change: (pod: PodTemplate) => PodTemplate): KubeObject {
  const { spec } = object as KubeObject & { spec?: { template?: PodTemplate } }
  return spec?.template === undefined
    ? object
    : ({ ...object, spec: { ...spec, template: change(spec.template) } } as KubeObject)
}

function adapt(given: PodTemplate, workload: string, spec: MetalLBSpec, settings: OperatorSettings): PodTemplate {
  const pod = mapContainers(withPullSecrets(given, spec.imagePullSecrets), container => {
    const image = imageOf(container.image, settings.images)
    const hasLevel = container.args?.some(arg => arg.startsWith('--log-level='))
    return withFlag({ ...container, image }, 'log-level', hasLevel ? spec.logLevel || undefined : undefined)
  })
  if (workload === 'controller') return controllerPod(pod, spec, settings)
  if (workload === 'speaker') return speakerPod(pod, spec, settings)
  if (workload === 'return-path') return agentPod(pod, spec, settings)
  if (workload === FRR_K8S) return frrK8sPod(pod, spec)
  return pod
}

/** The manifest's image is used only if the operator was started without one. */
function imageOf(image: string, images: OperatorSettings['images']): string {
  return images[image.replace(/(:[^/:]*)?(@.*)?$/, '')] || image
}

function controllerPod(pod: PodTemplate, spec: MetalLBSpec, settings: OperatorSettings): PodTemplate {
  const placed = onNodes(pod, spec.controllerNodeSelector, spec.controllerTolerations)
  const flagged = mapContainers(withDaemonFlags(placed, 'controller', spec, settings), container => {
    const withRemoval = withFlag(container, 'fast-endpoint-removal', spec.fastEndpointRemoval ? 'true' : undefined)
    const withBackends = withFlag(
      withRemoval,
      'remove-backend-endpoints',
      spec.removeBackendEndpoints ? 'true' : undefined,
    )
    const withDelay = withFlag(withBackends, 'endpoint-removal-delay', removalDelayOf(spec))
    return withFlag(withDelay, 'no-fail-back', spec.noFailBack ? 'true' : undefined)
  })
  return withSettings(flagged, 'controller', spec.controllerConfig)
}

function speakerPod(pod: PodTemplate, spec: MetalLBSpec, settings: OperatorSettings): PodTemplate {
  const placed = onNodes(pod, spec.nodeSelector, spec.speakerTolerations)
  const interval = spec.speakerGratuitousARPInterval || undefined
  const flagged = mapContainers(withDaemonFlags(placed, 'speaker', spec, settings), container =>
    container.name === 'speaker'
      ? withAgentPorts(withFlag(container, 'gratuitous-arp-interval', interval), spec)
      : container,
  )
  const configured = withSettings(flagged, 'speaker', spec.speakerConfig)
  if ((spec.bgpBackend ?? settings.bgpBackend) !== 'frr-k8s-external') return configured
  const { namespace, secretPassthrough } = spec.frrk8sConfig ?? {}
  return mapContainers(configured, container => {
    if (container.name !== 'speaker') return container
    const found = withVariable(container, 'FRRK8S_NAMESPACE', namespace || settings.frrK8sNamespace)
    return withFlag(found, 'frrk8s-secret-passthrough', secretPassthrough ? 'true' : undefined)
  })
}

/** It runs wherever a speaker does. */
function agentPod(pod: PodTemplate, spec: MetalLBSpec, settings: OperatorSettings): PodTemplate {
  const placed = withSettings(onNodes(pod, spec.nodeSelector, spec.speakerTolerations), 'speaker', spec.speakerConfig)
  return mapContainers(withDaemonFlags(placed, 'return-path', spec, settings), container => {
    const withReturnPath = withFlag(container, 'return-path', spec.returnPath ? undefined : 'false')
    return withFlag(withAgentPorts(withReturnPath, spec), 'ping', spec.ping ? 'true' : undefined)
  })
}

/** The ports are the chart's defaults. */
function withAgentPorts(container: Container, { keepConnections, avoidDeadNodes }: MetalLBSpec): Container {
  const keeping = withFlag(container, 'keep-connections-port', keepConnections ? '7948' : undefined)
  return withFlag(keeping, 'avoid-dead-nodes-port', avoidDeadNodes ? '7949' : undefined)
}

/** Flags that the daemons share. */
function withDaemonFlags(pod: PodTemplate, name: string, spec: MetalLBSpec, settings: OperatorSettings): PodTemplate {
  const flags = Object.entries({ 'lb-class': spec.loadBalancerClass, ...settings.tls })
  return mapContainers(pod, container =>
    container.name === name
      ? flags.reduce((changed, [flag, value]) => withFlag(changed, flag, value || undefined), container)
      : container,
  )
}

/** It must run wherever a speaker does. The resources of `speakerConfig` are for the speaker's own container. */
function frrK8sPod(pod: PodTemplate, spec: MetalLBSpec): PodTemplate {
  const { nodeSelector, speakerTolerations, speakerConfig, frrk8sConfig } = spec
  const blocked = [...(frrk8sConfig?.alwaysBlock ?? [])].sort().join(',')
  // Its own affinity, which the speaker's replaces, is what keeps it to Linux.
  const labels = speakerConfig?.affinity ? { 'kubernetes.io/os': 'linux', ...nodeSelector } : nodeSelector
  const placed = withSettings(onNodes(pod, labels, speakerTolerations), 'speaker', speakerConfig)
  return mapContainers(placed, container =>
    container.name === 'controller' ? withFlag(container, 'always-block', blocked || undefined) : container,
  )
}

type Callee = { clientConfig: { service?: { namespace: string } } }

/** Sets the namespace, also for the Services that a webhook configuration calls. */
function inNamespace(object: KubeObject, { namespace }: OperatorSettings): KubeObject {
  const labels = { ...object.metadata.labels, ...MANAGED_BY }
  const metadata = { ...object.metadata, labels, ...(object.metadata.namespace && { namespace }) }
  const { webhooks } = object as KubeObject & { webhooks?: Callee[] }
  const called = webhooks?.map(webhook => ({
    ...webhook,
    clientConfig: { ...webhook.clientConfig, service: { ...webhook.clientConfig.service, namespace } },
  }))
  return { ...object, metadata, ...(called && { webhooks: called }) } as KubeObject
}
