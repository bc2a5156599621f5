/** The cluster that the user confirms, and MetalLB's place in it. */

import { parse } from 'yaml'
import {
  addressPools,
  type DaemonSetResource,
  type DeploymentResource,
  ipAddressPools,
  type NodeResource,
  type PodResource,
  parseNode,
  type ServiceResource,
  validatingWebhookConfigurations,
} from '../../src/api/index.ts'
import { POD_POLICIES } from '../../src/control/operator/index.ts'
import type { KubeObject, ResourceType } from '../../src/core/kubernetes/object.ts'
import { formerWebhooks } from '../../src/inspect/source/index.ts'
import type { ClusterStatus } from '../../src/inspect/status/index.ts'
import type { ListOptions } from '../../src/ports/index.ts'
import { ARCHITECTURES } from '../image/layers.ts'
import type { Kubeconfig } from './kubeconfig.ts'
import { explainForbidden } from './permissions.ts'
import { type ExecOptions, exec, shellLine } from './programs.ts'

export const NAMESPACE = 'metallb-system'

export type Node = NodeResource & {
  status: { nodeInfo: { architecture: string; osImage: string; containerRuntimeVersion: string } }
}

export interface Workload extends KubeObject {
  metadata: KubeObject['metadata'] & { managedFields?: { manager?: string }[] }
  spec: DeploymentResource['spec'] & DaemonSetResource['spec']
}

export interface ClusterState {
  /** Only those with Linux. */
  readonly nodes: readonly Node[]
  readonly pods: readonly PodResource[]
  readonly services: readonly ServiceResource[]
  readonly workloads: readonly Workload[]
  readonly pools: readonly KubeObject[]
  /** Those of upstream's 0.13. */
  readonly addressPools: readonly KubeObject[]
  /** Absent unless it is in the ConfigMap where kubeadm keeps it. */
  readonly kubeProxy?: { mode?: string; ipvs?: { strictARP?: boolean } }
}

/** What `metallbctl status` prints as JSON. */
export interface Status extends Pick<ClusterStatus, 'problems' | 'routers'> {
  readonly unread: readonly string[]
}

/** Its exit codes for: nothing fails, something does, and a part is not known. */
const STATUS_CODES = [0, 1, 2]

/** Each program's names for the same flags. */
const PROGRAMS = {
  kubectl: { argv: ['kubectl'], context: '--context', namespace: '--namespace' },
  helm: { argv: ['helm'], context: '--kube-context', namespace: '--namespace' },
  metallbctl: { argv: ['node', 'bin/metallbctl.js'], context: '--context', namespace: '--metallb-namespace' },
}
type Program = keyof typeof PROGRAMS

export class Cluster {
  readonly namespace: string
  readonly release: string
  readonly #kubeconfig: Kubeconfig

  constructor(kubeconfig: Kubeconfig, namespace = NAMESPACE, release = 'metallb') {
    this.#kubeconfig = kubeconfig
    this.namespace = namespace
    this.release = release
  }

  kubectl(args: readonly string[], options?: ExecOptions): Promise<string> {
    // These flags come first, because the arguments may name another namespace, or end with a command for a Pod.
    return exec(['kubectl', ...this.#flagsOf('kubectl'), ...args], options).catch(rethrowExplained)
  }

  helm(args: readonly string[], options?: ExecOptions): Promise<string> {
    return exec(['helm', ...args, ...this.#flagsOf('helm')], options).catch(rethrowExplained)
  }

  metallbctl(args: readonly string[], options?: ExecOptions): Promise<string> {
    return exec([...PROGRAMS.metallbctl.argv, ...args, ...this.#flagsOf('metallbctl')], options)
  }

  #flagsOf(program: Program): string[] {
    return ['--kubeconfig', this.#kubeconfig.copy, PROGRAMS[program].namespace, this.namespace]
  }

  /** A command for the user to type in the checkout, when the copy of the kubeconfig is gone. */
  lineOf(program: Program, args: readonly string[]): string {
    const names = PROGRAMS[program]
    return this.#lineOf([
      ...names.argv,
      ...args,
      names.context,
      this.#kubeconfig.context,
      names.namespace,
      this.namespace,
    ])
  }

  /** Another run of this command, which finds the namespace by itself. */
  deployLine(args: readonly string[]): string {
    return this.#lineOf(['npm', 'run', 'deploy', '--', ...args, '--context', this.#kubeconfig.context])
  }

  #lineOf(argv: readonly string[]): string {
    const { origin } = this.#kubeconfig
    return origin === undefined ? shellLine(argv) : `KUBECONFIG=${shellLine([origin])} ${shellLine(argv)}`
  }

  async status(): Promise<Status> {
    return JSON.parse(await this.metallbctl(['status', '--output=json'], { exitCodes: STATUS_CODES }))
  }

  statusText(): Promise<string> {
    return this.metallbctl(['status'], { exitCodes: STATUS_CODES })
  }

  async hasPodPolicies(): Promise<boolean> {
    const kinds = POD_POLICIES.map(({ plural }) => plural).join()
    return (await this.#list(kinds, `--namespace=${this.namespace}`)).length > 0
  }

  /** The names of the webhook configurations that would refuse every pool beside our controller. */
  async formerWebhooks(): Promise<string[]> {
    return formerWebhooks(await this.list(validatingWebhookConfigurations), this.namespace)
  }

  async apply(object: object): Promise<void> {
    const args = ['apply', '--server-side', '--force-conflicts', '--field-manager=metallb-deploy', '--filename=-']
    await this.kubectl(args, { input: JSON.stringify(object) })
  }

  async read(): Promise<ClusterState> {
    const [nodes, pods, services, workloads, pools, oldPools, [proxy]] = await Promise.all([
      this.#nodes(),
      this.#list<PodResource>('pods', '--all-namespaces'),
      this.#list<ServiceResource>('services', '--all-namespaces'),
      this.#list<Workload>('deployments,daemonsets', '--all-namespaces', '--show-managed-fields'),
      this.list(ipAddressPools),
      this.list(addressPools),
      this.#list<ConfigMap>('configmaps', '--namespace=kube-system', '--field-selector=metadata.name=kube-proxy'),
    ])
    return {
      nodes,
      pods,
      services,
      workloads,
      pools,
      addressPools: oldPools,
      kubeProxy: parse(proxy?.data?.['config.conf'] ?? '') ?? undefined,
    }
  }

  /** The names of the nodes that are not ready now. */
  async downNodes(): Promise<string[]> {
    return (await this.#nodes()).filter(node => !isReady(node)).map(({ metadata }) => metadata.name)
  }

  #nodes(): Promise<Node[]> {
    return this.#list<Node>('nodes', '--selector=kubernetes.io/os!=windows')
  }

  /** As the Job sees them. Before the first installation, MetalLB's kinds have no CRD and so no objects. */
  list<T extends KubeObject>(
    { plural, version, group }: ResourceType<T>,
    { namespace }: ListOptions = {},
  ): Promise<T[]> {
    const scope = namespace === undefined ? '--all-namespaces' : `--namespace=${namespace}`
    return this.#list<T>(group ? `${plural}.${version}.${group}` : plural, scope, '--show-managed-fields').catch(
      error => {
        if (!/doesn't have a resource type|\(NotFound\)/.test(error.message)) throw error
        return []
      },
    )
  }

  async #list<T>(...args: string[]): Promise<T[]> {
    return JSON.parse(await this.kubectl(['get', ...args, '--output=json', '--request-timeout=30s'])).items
  }
}

function rethrowExplained(error: Error): never {
  const message = explainForbidden(error.message)
  throw message === error.message ? error : new Error(message)
}

/** What the import and the rollout need of a cluster. */
export type Target = Pick<Cluster, 'kubectl' | 'downNodes'>

interface ConfigMap extends KubeObject {
  data?: Record<string, string>
}

export const architectureOf = (node: Node): string => node.status.nodeInfo.architecture
export const isReady = (node: Node): boolean => parseNode(node).ready === true

/** Nodes that are off count too, because the images' tag depends on the architectures. */
export function architecturesOf(nodes: readonly Node[]): string[] {
  return [...new Set(nodes.map(architectureOf))].filter(name => name in ARCHITECTURES).sort()
}
