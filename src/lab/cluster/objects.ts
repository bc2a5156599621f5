/** Node and Pod objects for the machines and daemons of the lab. */
import type { NodeResource, PodResource } from '../../api/kubernetes/index.ts'
import type { NodePlan } from '../network/topology.ts'

export const NAMESPACE = 'metallb-system'
export const SPEAKER_LABELS = 'app=metallb,component=speaker'

export const speakerPod = (node: string) => `speaker-${node}`
export const returnPathPod = (node: string) => `return-path-${node}`
export const CONTROLLER_POD = 'controller-0'

export function nodeObject(node: NodePlan): NodeResource {
  const labels = {
    'kubernetes.io/hostname': node.name,
    'kubernetes.io/os': 'linux',
    'kubernetes.io/arch': process.arch === 'x64' ? 'amd64' : process.arch,
  }
  return { metadata: { name: node.name, labels }, spec: { podCIDRs: [node.podCidr, node.podCidr6] } }
}

export function nodeStatus(node: NodePlan, ready: boolean): Pick<NodeResource, 'status'> {
  const condition = ready
    ? { status: 'True', reason: 'KubeletReady', message: 'the lab runs this node' }
    : { status: 'Unknown', reason: 'NodeStatusUnknown', message: 'Kubelet stopped posting node status.' }
  const addresses = [
    { type: 'InternalIP', address: node.address },
    { type: 'InternalIP', address: node.address6 },
    { type: 'Hostname', address: node.name },
  ]
  return { status: { addresses, conditions: [{ type: 'Ready', ...condition }] } }
}

/** The Pod of a speaker, in the host network. Other speakers find it by its labels and podIP. */
export function speakerObject(node: Pick<NodePlan, 'name'>): PodResource {
  return daemonPod(speakerPod(node.name), 'speaker', { nodeName: node.name, hostNetwork: true })
}

export function returnPathObject({ name }: NodePlan, args: string[]): PodResource {
  return daemonPod(returnPathPod(name), 'return-path', { nodeName: name, hostNetwork: true }, args)
}

export function controllerObject(args?: string[]): PodResource {
  return daemonPod(CONTROLLER_POD, 'controller', { nodeName: 'control', hostNetwork: true }, args)
}

export function daemonStatus(component: string, address: string, ready: boolean): Pick<PodResource, 'status'> {
  const conditions = [{ type: 'Ready', status: ready ? 'True' : 'False' }]
  const containerStatuses = [{ name: component, ready, restartCount: 0 }]
  const status = { phase: 'Running', hostIP: address, podIP: address, podIPs: [{ ip: address }], conditions }
  return { status: { ...status, containerStatuses } as PodResource['status'] }
}

function daemonPod(
  name: string,
  component: string,
  place: { nodeName: string; hostNetwork: boolean },
  args?: string[],
): PodResource {
  const labels = { app: 'metallb', component }
  const containers = [{ name: component, image: 'metallb:lab', args }]
  const spec = { ...place, serviceAccountName: component, containers }
  return { metadata: { name, namespace: NAMESPACE, labels }, spec }
}
