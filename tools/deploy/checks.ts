/** What would keep MetalLB from serving in this cluster. These checks run before the build. */
import { parseNode, podsOf } from '../../src/api/index.ts'
import { formatWithHint } from '../../src/core/config/index.ts'
import { formatPrefix, parseAddressEntry, prefixOf, prefixRange, type Range } from '../../src/core/ip/index.ts'
import { type KubeObject, objectKey } from '../../src/core/kubernetes/object.ts'
import { EXCLUDE_LABEL, handlesClass } from '../../src/core/kubernetes/service.ts'
import { check } from '../../src/inspect/validate/index.ts'
import { ARCHITECTURES } from '../image/layers.ts'
import { type ClusterState, NAMESPACE } from './cluster.ts'
import { RELEASE, type Values } from './helm.ts'
import type { Installed } from './installed.ts'

export interface Finding {
  /** An error stops the command. */
  readonly severity: 'error' | 'warning' | 'note'
  readonly message: string
}

export interface Facts extends ClusterState {
  /** The values that the user has given, now or earlier. */
  readonly values: Values
  /** The pools, advertisements and peers that the chart makes of them. */
  readonly configuration: readonly KubeObject[]
  readonly registry: string | undefined
}

const error = (message: string): Finding => ({ severity: 'error', message })
const note = (message: string): Finding => ({ severity: 'note', message })
export const warning = (message: string): Finding => ({ severity: 'warning', message })

/** Nodes do not report the length of their prefix. */
const USUAL_PREFIX_LENGTH = { ipv4: 24, ipv6: 64 }

/** A switch has choices that this command must not make, such as the BGP mode. */
export function refuseOtherInstallation({ pods }: ClusterState, installed: Installed | undefined): void {
  if (installed?.images !== undefined) return
  const pod = [...podsOf('controller', pods), ...podsOf('speaker', pods)].find(
    ({ metadata: { labels = {}, deletionTimestamp } }) =>
      deletionTimestamp === undefined && [labels.app, labels['app.kubernetes.io/name']].includes('metallb'),
  )
  const found = installed ? `Helm release ${RELEASE}` : pod && `Pod ${objectKey(pod.metadata)}`
  if (found === undefined) return
  throw new Error(
    `MetalLB is already installed (${found}), and not by this command. ` +
      'docs/guide/install.md says how to switch from upstream or to upgrade, while Services keep their addresses.',
  )
}

export function checkRelease(installed: Installed | undefined): Finding[] {
  if (installed?.droppedRevision === undefined) return []
  const command = `helm get values ${RELEASE} -n ${NAMESPACE} --revision ${installed.droppedRevision} -o yaml`
  return [
    warning(
      `a helm upgrade has dropped the values of the last run. To restore them, give this output to -f: ${command}`,
    ),
  ]
}

export function checkCluster(facts: Facts): Finding[] {
  const checks = [checkNodes, checkPlacement, checkOtherLoadBalancer, checkKubeProxy, checkConfiguration, checkNetwork]
  return checks.flatMap(findingsOf => [...findingsOf(facts)])
}

function* checkNodes({ nodes, registry }: Facts): Iterable<Finding> {
  for (const { metadata, status } of nodes) {
    const { architecture, osImage, containerRuntimeVersion: runtime } = status.nodeInfo
    if (!(architecture in ARCHITECTURES))
      yield error(`${metadata.name} is ${architecture}, for which there is no image`)
    if (!status.conditions?.some(({ type, status }) => type === 'Ready' && status === 'True'))
      yield error(`${metadata.name} is not ready, so the rollout would not end: repair or delete that node`)
    if (registry === undefined && (osImage.startsWith('Talos') || !runtime.startsWith('containerd:')))
      yield error(`${metadata.name} (${osImage}, ${runtime}) has no ctr that could import images: add --registry`)
  }
}

function* checkPlacement({ nodes, values: { controller, speaker } }: Facts): Iterable<Finding> {
  if (!speaker?.ignoreExcludeLB && nodes.every(({ metadata: { labels = {} } }) => EXCLUDE_LABEL in labels))
    yield error(
      `all nodes have the label ${EXCLUDE_LABEL}, so none would announce: ` +
        'remove it, or add --set speaker.ignoreExcludeLB=true',
    )
  const areTainted = nodes.every(({ spec }) => spec?.taints?.some(({ effect }) => effect !== 'PreferNoSchedule'))
  if (areTainted && !controller?.tolerations?.length)
    yield error('all nodes have a taint, so the controller would not start: remove one, or set controller.tolerations')
  if (nodes.length === 1) yield note('with one node, there is no failover')
  if (nodes.length === 2) yield note('fast endpoint removal needs three nodes')
  if (nodes.length > 1 && controller?.replicas === 1)
    yield note('only one controller runs: for a standby, add --set controller.replicas=2')
}

function* checkOtherLoadBalancer({ pods, services, values }: Facts): Iterable<Finding> {
  if (values.loadBalancerClass) return
  const remedy = 'turn it off (k3s: --disable=servicelb), or set loadBalancerClass (docs/guide/class.md)'
  const pod = pods.find(({ metadata }) => /^(svclb|kube-vip-cloud-provider)-/.test(metadata.name))
  const service = services.find(
    ({ metadata: { annotations = {} }, spec = {}, status }) =>
      handlesClass(spec, '') &&
      status?.loadBalancer?.ingress?.length &&
      !Object.keys(annotations).some(name => name.endsWith('/ip-allocated-from-pool')),
  )
  if (pod) yield error(`another load balancer runs (Pod ${objectKey(pod.metadata)}): ${remedy}`)
  else if (service)
    yield warning(
      `Service ${objectKey(service.metadata)} has an address of another load balancer, and may lose it. ` +
        `If that one still runs, ${remedy}`,
    )
}

function* checkKubeProxy({ kubeProxy, configuration }: Facts): Iterable<Finding> {
  if (kubeProxy === undefined) yield note("kube-proxy's mode is not known. In IPVS mode, it needs ipvs.strictARP: true")
  if (kubeProxy?.mode !== 'ipvs') return
  yield note('keeping connections and avoiding dead nodes do not work with kube-proxy in IPVS mode')
  if (!kubeProxy.ipvs?.strictARP && configuration.some(({ kind }) => kind === 'L2Advertisement'))
    yield error(
      'kube-proxy runs in IPVS mode without strictARP, so every node would answer ARP: ' +
        'set ipvs.strictARP: true in the ConfigMap kube-system/kube-proxy, and restart kube-proxy',
    )
}

/** The checks of `metallbctl validate`. */
function* checkConfiguration({ configuration, nodes }: Facts): Iterable<Finding> {
  if (!configuration.some(({ kind }) => kind === 'IPAddressPool'))
    yield warning('the release has no pool: add --addresses, unless you create pools yourself')
  const objects = [...configuration, ...nodes].map(object => ({ object }))
  // These are only warnings: the values may refer to other objects in the cluster, and the chart checks with those.
  for (const problem of check(objects, { namespace: NAMESPACE, unread: ['Secret'] }).problems)
    yield warning(formatWithHint(problem))
}

function* checkNetwork({ nodes, values }: Facts): Iterable<Finding> {
  const prefixes = nodes
    .flatMap(node => parseNode(node).addresses)
    .map(address => prefixOf(address, USUAL_PREFIX_LENGTH[address.family]))
  const networks = prefixes.map(prefixRange)
  for (const entry of values.addresses ?? []) {
    const parsed = parseAddressEntry(entry)
    if ('error' in parsed) yield error(`addresses: ${parsed.error}`)
    else if (!networks.some(network => overlap(network, parsed.range)))
      yield warning(
        `${entry} seems to be outside the nodes' network (${[...new Set(prefixes.map(formatPrefix))].join(', ')}). ` +
          'Layer 2 works only within that network.',
      )
  }
}

function overlap(one: Range, other: Range): boolean {
  return one.family === other.family && one.first <= other.last && other.first <= one.last
}
