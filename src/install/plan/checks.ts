/** What would keep MetalLB from serving in this cluster. These checks run before the build. */

import { parseNode, type ServiceResource } from '../../api/index.ts'
import { isFromValues } from '../../control/configure/index.ts'
import { formatWithHint } from '../../core/config/index.ts'
import { formatPrefix, parseAddressEntry, prefixOf, prefixRange, rangeContains } from '../../core/ip/index.ts'
import type { DataPlane } from '../../core/kubernetes/data-plane.ts'
import { type KubeObject, objectKey } from '../../core/kubernetes/object.ts'
import { EXCLUDE_LABEL, handlesClass } from '../../core/kubernetes/service.ts'
import { seeDocs } from '../../core/text/manual.ts'
import { hasAddressOfMetallb } from '../../inspect/plan/index.ts'
import { containerOf } from '../../inspect/source/index.ts'
import { check } from '../../inspect/validate/index.ts'
import { error, type Finding, failure, note, warning } from '../finding.ts'
import { ARCHITECTURES } from '../images.ts'
import { runsServiceLb } from '../k3s.ts'
import { isReady, millicoresOf, type Node } from '../objects.ts'
import { isComponent, isRolling, isWorkload, NAMESPACE, podOf } from '../running.ts'
import type { Values } from '../values.ts'
import type { ClusterState } from './observation.ts'

export interface Facts extends ClusterState {
  readonly services: readonly ServiceResource[]
  /** The values that the user has given, now or earlier. */
  readonly values: Values
  /** The pools, advertisements and peers that the chart makes of them. */
  readonly configuration: readonly KubeObject[]
  /** Those that the cluster has now, whoever made them. */
  readonly stored: readonly KubeObject[]
  readonly dataPlane?: DataPlane
}

/** Nodes do not report the length of their prefix. */
const USUAL_PREFIX_LENGTH = { ipv4: 24, ipv6: 64 }

const MIN_MILLICORES = 100

export function checkCluster(facts: Facts): Finding[] {
  const checks = [checkPlacement, checkOtherLoadBalancer, checkKubeProxy, checkConfiguration, checkNetwork]
  return checks.flatMap(findingsOf => [...findingsOf(facts)])
}

/** Whether the nodes can get the images. */
export function* checkNodes(nodes: readonly Node[], registry: string | undefined): Iterable<Finding> {
  if (!nodes.some(isReady)) yield failure('nodes', 'no node is ready')
  for (const { metadata } of nodes.filter(node => !isReady(node)))
    yield warning(`${metadata.name} is not ready, and is skipped`)
  for (const node of nodes.filter(isReady)) {
    const { metadata, status } = node
    const { architecture, osImage, containerRuntimeVersion: runtime } = status.nodeInfo
    if (!ARCHITECTURES.includes(architecture))
      yield failure('nodes', `${metadata.name} is ${architecture}, for which there is no image`)
    if (registry === undefined && needsRegistry(node))
      yield failure(
        'image-import',
        `${metadata.name} (${osImage}, ${runtime}) has no ctr that could import images: add --registry`,
      )
  }
}

export function needsRegistry({ status: { nodeInfo } }: Node): boolean {
  return nodeInfo.osImage.startsWith('Talos') || !nodeInfo.containerRuntimeVersion.startsWith('containerd:')
}

export function* checkRollout(objects: readonly KubeObject[], nodes: readonly Node[]): Iterable<Finding> {
  const down = nodes.find(node => !isReady(node))?.metadata.name
  for (const workload of objects.filter(isWorkload).filter(({ kind }) => kind === 'DaemonSet')) {
    const { name } = workload.metadata
    const toleratesAll = workload.spec.template.spec.tolerations?.some(
      ({ key, effect }) => !key && (!effect || effect === 'NoSchedule'),
    )
    if (!isRolling(workload)) yield warning(`${name} has the update strategy OnDelete: replace its Pods yourself`)
    else if (down && toleratesAll)
      yield failure(
        'nodes',
        `${name} tolerates every taint, so its rollout would wait for ${down}: ` +
          'repair or delete that node. For a new node, --images-only is enough',
      )
  }
}

export function* checkStatus(statusFailure: string | undefined): Iterable<Finding> {
  if (statusFailure !== undefined)
    yield failure(
      'status',
      `metallbctl status cannot read the cluster, so the result cannot be checked: ${statusFailure}`,
    )
}

/** A limit that suits upstream's Go programs can be too low for the start of Node.js. */
export function* checkCpuLimits(objects: readonly KubeObject[]): Iterable<Finding> {
  for (const workload of objects.filter(isWorkload).filter(object => isComponent(object, 'speaker'))) {
    const limit = containerOf(podOf(workload))?.resources?.limits?.cpu
    if (limit !== undefined && millicoresOf(limit) < MIN_MILLICORES)
      yield note(
        `the speakers keep their CPU limit of ${limit}, which delays their first announcement after a start, ` +
          `with 25m by a minute. Raise it to at least ${MIN_MILLICORES}m`,
      )
  }
}

function* checkPlacement({ nodes, values: { controller, speaker, highAvailability } }: Facts): Iterable<Finding> {
  if (!speaker?.ignoreExcludeLB && nodes.every(({ metadata: { labels = {} } }) => EXCLUDE_LABEL in labels))
    yield failure(
      'exclude-label',
      `all nodes have the label ${EXCLUDE_LABEL}, so none would announce: ` +
        'remove it, or add --set speaker.ignoreExcludeLB=true',
    )
  const areTainted = nodes.every(({ spec }) => spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule'))
  if (areTainted && !controller?.tolerations?.length)
    yield failure(
      'taints',
      'all nodes have a taint, so the controller would not start: remove one, or set controller.tolerations',
    )
  if (nodes.length === 1) yield note('with one node, there is no failover')
  if (nodes.length === 2 && highAvailability) yield note('fast endpoint removal needs three nodes')
  if (nodes.length > 1 && controller?.replicas === 1)
    yield note('only one controller runs: for a standby, add --set controller.replicas=2')
}

function* checkOtherLoadBalancer({ nodes, pods, services, pools, addressPools, values }: Facts): Iterable<Finding> {
  const podNamed = (prefix: string) => pods.find(({ metadata }) => metadata.name.startsWith(prefix))
  const serviceLb = podNamed('svclb-') ?? nodes.filter(isReady).find(runsServiceLb)
  if (serviceLb) {
    // With a class, k3s assigns nothing, but still empties the status whenever the endpoints change.
    const message =
      `k3s runs its own load balancer (${serviceLb.metadata.name}), which overwrites the addresses of Services: ` +
      'start every server with --disable=servicelb'
    yield values.loadBalancerClass ? warning(message) : failure('other-load-balancer', message)
    return
  }
  if (values.loadBalancerClass) return
  const guide = seeDocs('docs/guide/pools.md#beside-another-load-balancer')
  const remedy = `turn it off, or set loadBalancerClass (${guide})`
  const pod = podNamed('kube-vip-cloud-provider-')
  const service = services.find(
    one =>
      handlesClass(one.spec ?? {}, '') &&
      one.status?.loadBalancer?.ingress?.length &&
      !hasAddressOfMetallb(one, [...pools, ...addressPools], ''),
  )
  if (pod)
    yield failure('other-load-balancer', `another load balancer runs (Pod ${objectKey(pod.metadata)}): ${remedy}`)
  else if (service)
    yield warning(
      `Service ${objectKey(service.metadata)} has an address of another load balancer, and may lose it. ` +
        `If that one still runs, ${remedy}`,
    )
}

function* checkKubeProxy({ kubeProxy, configuration, dataPlane }: Facts): Iterable<Finding> {
  if (dataPlane?.kind === 'replaced') return
  if (kubeProxy === undefined)
    yield note("kube-proxy's settings are not known. In IPVS mode, it needs ipvs.strictARP: true")
  if (kubeProxy?.mode !== 'ipvs') return
  if (!kubeProxy.ipvs?.strictARP && configuration.some(({ kind }) => kind === 'L2Advertisement'))
    yield failure(
      'strict-arp',
      'kube-proxy runs in IPVS mode without strictARP, so every node would answer ARP: ' +
        'set ipvs.strictARP: true in the ConfigMap kube-system/kube-proxy, and restart kube-proxy',
    )
}

/** The checks of `metallbctl validate`, for the entries of the values among the objects that were made by hand. */
function* checkConfiguration({ configuration, stored, nodes, pools }: Facts): Iterable<Finding> {
  if (pools.length === 0 && !configuration.some(({ kind }) => kind === 'IPAddressPool'))
    yield warning('there is no pool: add --addresses, unless you create pools yourself')
  const byHand = stored.filter(object => !isFromValues(object))
  const objects = [...configuration, ...byHand, ...nodes].map(object => ({ object }))
  const namespace = configuration[0]?.metadata.namespace ?? NAMESPACE
  // These are only warnings, because the preview of the chart's Job has refused what cannot be applied.
  for (const problem of check(objects, { namespace, unread: ['Secret'] }).problems)
    if (configuration.some(({ kind, metadata }) => kind === problem.kind && metadata.name === problem.name))
      yield warning(formatWithHint(problem))
}

function* checkNetwork({ nodes, values, configuration }: Facts): Iterable<Finding> {
  const usesLayer2 = configuration.some(
    ({ kind, metadata }) => kind === 'L2Advertisement' && metadata.name === 'default',
  )
  const prefixes = nodes
    .flatMap(node => parseNode(node).addresses)
    .map(address => prefixOf(address, USUAL_PREFIX_LENGTH[address.family]))
  const networks = prefixes.map(prefixRange)
  const names = [...new Set(prefixes.map(formatPrefix))].join(', ')
  for (const entry of values.addresses ?? []) {
    const parsed = parseAddressEntry(entry)
    if ('error' in parsed) {
      yield error(`addresses: ${parsed.error}`)
      continue
    }
    const { family, first, last } = parsed.range
    const outside = [first, last].filter(value => !networks.some(network => rangeContains(network, { family, value })))
    if (usesLayer2 && outside.length > 0)
      yield warning(
        `${entry} seems to ${outside.length === 1 ? 'reach' : 'be'} outside the nodes' network (${names}). ` +
          'Layer 2 works only within that network.',
      )
  }
}
