/** The cluster that was current at the start. Every command names it, because the user may switch during the build. */
import { parse } from 'yaml'
import type { NodeResource, PodResource, ServiceResource } from '../../src/api/index.ts'
import type { KubeObject, ResourceType } from '../../src/core/kubernetes/object.ts'
import type { ListOptions } from '../../src/ports/index.ts'
import { type ExecOptions, exec } from './programs.ts'

export const NAMESPACE = 'metallb-system'

export type Node = NodeResource & {
  status: { nodeInfo: { architecture: string; osImage: string; containerRuntimeVersion: string } }
}

export interface ClusterState {
  /** Only those with Linux. */
  readonly nodes: readonly Node[]
  readonly pods: readonly PodResource[]
  readonly services: readonly ServiceResource[]
  /** Absent unless it is in the ConfigMap where kubeadm keeps it. */
  readonly kubeProxy?: { mode?: string; ipvs?: { strictARP?: boolean } }
}

export class Cluster {
  readonly context: string
  readonly server: string

  static async current(): Promise<Cluster> {
    const config = await exec(['kubectl', 'config', 'view', '--minify', '--output=json']).catch(error => {
      throw new Error(`kubectl has no current cluster. Set KUBECONFIG, or choose a context.\n${error.message}`)
    })
    const { contexts, clusters } = JSON.parse(config)
    return new Cluster(contexts[0].name, clusters[0].cluster.server)
  }

  private constructor(context: string, server: string) {
    this.context = context
    this.server = server
  }

  kubectl(args: readonly string[], options?: ExecOptions): Promise<string> {
    return exec(['kubectl', '--context', this.context, '--namespace', NAMESPACE, ...args], options)
  }

  helmCommand(args: readonly string[]): string[] {
    return ['helm', ...args, '--kube-context', this.context, '--namespace', NAMESPACE]
  }

  /** It leaves out the users' Services: one without Pods is no failure of the installation. */
  status(...flags: string[]): Promise<string> {
    const scope = ['--context', this.context, '--selector', 'app.kubernetes.io/name=metallb']
    return exec([process.execPath, 'bin/metallbctl.js', 'status', ...scope, ...flags])
  }

  async apply(object: object): Promise<void> {
    const args = ['apply', '--server-side', '--force-conflicts', '--field-manager=metallb-deploy', '--filename=-']
    await this.kubectl(args, { input: JSON.stringify(object) })
  }

  async read(): Promise<ClusterState> {
    const [nodes, pods, services, [proxy]] = await Promise.all([
      this.#list<Node>('nodes', '--selector=kubernetes.io/os!=windows'),
      this.#list<PodResource>('pods', '--all-namespaces'),
      this.#list<ServiceResource>('services', '--all-namespaces'),
      this.#list<ConfigMap>('configmaps', '--namespace=kube-system', '--field-selector=metadata.name=kube-proxy'),
    ])
    return { nodes, pods, services, kubeProxy: parse(proxy?.data?.['config.conf'] ?? '') ?? undefined }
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

interface ConfigMap extends KubeObject {
  data?: Record<string, string>
}

export const architectureOf = (node: Node): string => node.status.nodeInfo.architecture
export const architecturesOf = (nodes: readonly Node[]): string[] => [...new Set(nodes.map(architectureOf))].sort()
