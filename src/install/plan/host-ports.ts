/** Who has our ports? A speaker needs its ports on every node, and the scheduler evicts a Pod that has one of them. */
import { objectKey } from '../../core/kubernetes/object.ts'
import { type Finding, failure } from '../finding.ts'
import { belongsTo, containersOf, isActive, isReady, mayRunOn, type Pod, titleOf } from '../objects.ts'
import { isWorkload, podOf } from '../running.ts'
import type { Observation } from './observation.ts'

interface Port {
  readonly containerPort?: number
  readonly hostPort?: number
  readonly protocol?: string
}

export function* checkHostPorts({ situation: { state, running }, trial }: Observation): Iterable<Finding> {
  const ours = [...trial.objects, ...trial.former, ...(running ? [running.main] : [])].filter(isWorkload)
  const others = state.pods.filter(isActive).filter(pod => !ours.some(workload => belongsTo(pod, workload)))
  for (const workload of trial.objects.filter(isWorkload).filter(({ kind }) => kind === 'DaemonSet')) {
    const wanted = hostPortsOf(podOf(workload))
    const nodes = state.nodes.filter(node => isReady(node) && mayRunOn(workload, node))
    const names = new Set(nodes.map(({ metadata }) => metadata.name))
    const holder = others.find(
      pod => names.has(pod.spec?.nodeName ?? '') && hostPortsOf(pod).some(port => wanted.includes(port)),
    )
    if (holder === undefined) continue
    const ports = hostPortsOf(holder).filter(port => wanted.includes(port))
    yield failure(
      'host-ports',
      `${titleOf(workload)} needs the host port ${ports.join(' and ')}, which Pod ${objectKey(holder.metadata)} has ` +
        `on ${holder.spec?.nodeName}, so it would evict that Pod or stay Pending. Give one of them another port`,
    )
  }
}

/** Such as `7946/UDP`. On the host's network, each port of a container is one of the host. */
function hostPortsOf(pod: Pod): string[] {
  return containersOf(pod)
    .flatMap(({ ports = [] }): Port[] => ports)
    .flatMap(({ containerPort, hostPort, protocol = 'TCP' }) => {
      const port = pod.spec?.hostNetwork ? containerPort : hostPort
      return port ? `${port}/${protocol}` : []
    })
}
