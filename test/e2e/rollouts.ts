/**
 * Does for a lab what Kubernetes does with the Deployments and DaemonSets of metallb-system: runs their Pods as containers,
 * replaces one Pod after another when the template changes, and reports a finished rollout in the status.
 */
import { setTimeout as sleep } from 'node:timers/promises'
import { isDeepStrictEqual } from 'node:util'
import { daemonSets, deployments, pods } from '../../src/api/kubernetes/index.ts'
import type { KubeObject, ResourceType } from '../../src/core/object.ts'
import { addPod, Host, type Lab, removePod } from '../../src/lab/index.ts'
import { type Container, startPod, unlessMissing } from './container.ts'
import type { PodSpec } from './workload.ts'

const namespace = 'metallb-system'

interface Workload extends KubeObject {
  readonly spec: {
    readonly replicas?: number
    readonly template: { readonly metadata: object; readonly spec: PodSpec }
  }
  readonly status?: { readonly observedGeneration?: number }
}

const TYPES = [deployments, daemonSets] as ResourceType[] as ResourceType<Workload>[]
const isRolledOut = ({ metadata, status }: Workload) => status?.observedGeneration === metadata.generation

interface RunningPod {
  readonly name: string
  readonly host: Host
  readonly template: Workload['spec']['template']
  readonly container: Container
}

export class Rollouts {
  /** Rejects when a Pod does not become ready. */
  readonly running: Promise<unknown>
  readonly #lab: Lab
  readonly #pods = new Set<RunningPod>()
  #started = 0
  #isStopped = false

  constructor(lab: Lab) {
    this.#lab = lab
    this.running = Promise.all(TYPES.map(type => this.#follow(type)))
  }

  /** The images of all Pods. */
  get images(): string[] {
    return [...this.#pods].map(({ template }) => template.spec.containers[0]!.image)
  }

  async isComplete(): Promise<boolean> {
    const workloads = await Promise.all(TYPES.map(type => this.#lab.kube.list(type, { namespace })))
    return workloads.flat().every(isRolledOut)
  }

  async stop(): Promise<void> {
    this.#isStopped = true
    await Promise.allSettled([this.running])
    await Promise.all([...this.#pods].map(({ container }) => container.stop()))
  }

  async #follow(type: ResourceType<Workload>): Promise<void> {
    const owned = new Map<string, RunningPod[]>()
    while (!this.#isStopped) {
      const workloads = await this.#lab.kube.list(type, { namespace })
      for (const [uid, running] of owned)
        if (!workloads.some(({ metadata }) => metadata.uid === uid)) await this.#remove(running.splice(0))
      for (const workload of workloads) {
        const { uid = '' } = workload.metadata
        if (!owned.has(uid)) owned.set(uid, [])
        if (!isRolledOut(workload)) await this.#roll(type, workload, owned.get(uid)!)
      }
      await sleep(200)
    }
  }

  async #roll(type: ResourceType<Workload>, workload: Workload, running: RunningPod[]): Promise<void> {
    const { metadata, spec } = workload
    const isDaemonSet = type.kind === daemonSets.kind
    const count = isDaemonSet ? this.#lab.plan.nodes.length : (spec.replicas ?? 1)
    await this.#remove(running.splice(count))
    for (const [index, pod] of running.entries()) {
      if (isDeepStrictEqual(pod.template, spec.template)) continue
      await this.#remove([pod])
      running[index] = await this.#start(workload, index)
    }
    const missing = [...Array(count).keys()].slice(running.length)
    running.push(...(await Promise.all(missing.map(index => this.#start(workload, index)))))
    const counts = isDaemonSet
      ? { desiredNumberScheduled: count, updatedNumberScheduled: count, numberAvailable: count }
      : { replicas: count, updatedReplicas: count, availableReplicas: count }
    const body = { status: { observedGeneration: metadata.generation, ...counts } }
    await this.#lab.kube.patch(type, metadata, { type: 'merge', body }, 'status')
  }

  /** Resolves when the Pod is ready on the node with this index. */
  async #start({ metadata, spec: { template } }: Workload, index: number): Promise<RunningPod> {
    const { kube } = this.#lab
    const number = ++this.#started
    const name = `${metadata.name}-${number}`
    const host = template.spec.hostNetwork ? this.#lab.node(index + 1) : await this.#network(index, number)
    const report = (status: object) =>
      kube.patch(pods, { namespace, name }, { type: 'merge', body: { status } }, 'status')
    // With `hostNetwork`, the lab does not start a web server for the Pod.
    const spec = { ...template.spec, nodeName: host.name, hostNetwork: true }
    await kube.create(pods as ResourceType, { metadata: { ...template.metadata, namespace, name }, spec } as KubeObject)
    await report({ phase: 'Running', podIP: host.address, podIPs: [{ ip: host.address }] })
    const pod = { name, host, template, container: await startPod(this.#lab, { name, host, spec }) }
    this.#pods.add(pod)
    await pod.container.ready()
    await report({ conditions: [{ type: 'Ready', status: 'True' }] })
    return pod
  }

  /** Creates the network namespace of a Pod. The lab's own Pods have the low addresses. */
  async #network(index: number, number: number): Promise<Host> {
    const node = this.#lab.plan.nodes[index]!
    const beside = (gateway: string) => gateway.replace(/1$/, String(100 + number))
    const machine = {
      ...{ name: node.name, netns: this.#lab.netns(`container${number}`) },
      ...{ address: beside(node.podGateway), address6: beside(node.podGateway6) },
      mac: `02:00:00:00:ff:${(100 + number).toString(16)}`,
    }
    await addPod(node, machine)
    return new Host(machine)
  }

  async #remove(removed: readonly RunningPod[]): Promise<void> {
    const ends = removed.map(async pod => {
      await pod.container.stop()
      await this.#lab.kube.delete(pods, { namespace, name: pod.name }).catch(unlessMissing)
      if (!pod.template.spec.hostNetwork) await removePod(pod.host.netns)
      this.#pods.delete(pod)
    })
    await Promise.all(ends)
  }
}
