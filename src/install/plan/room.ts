/**
 * Who would be evicted? A speaker whose request does not fit its node preempts the Pods of users, and such a controller
 * stays Pending. This counts requests as the scheduler does, for Helm and for manifests.
 */
import { groupBy } from '../../core/collections/group-by.ts'
import { shortList } from '../../core/text/words.ts'
import { type Finding, failure, warning } from '../finding.ts'
import {
  amountOf,
  belongsTo,
  type Container,
  isActive,
  isReady,
  isSameObject,
  mayRunOn,
  millicoresOf,
  type Node,
  type Pod,
  titleOf,
  type Workload,
} from '../objects.ts'
import { isComponent, isWorkload, podOf } from '../running.ts'
import type { ClusterState, Observation, Situation } from './observation.ts'
import { changesPods } from './settings.ts'

const RESOURCES = {
  cpu: { parse: millicoresOf, format: (millicores: number) => `${millicores}m of CPU` },
  memory: { parse: amountOf, format: (bytes: number) => `${Math.floor(bytes / 2 ** 20)}Mi of memory` },
  // A node also has a limit on the number of its Pods.
  pods: { parse: (count: string | number = Infinity) => Number(count), format: describePlaces },
}
type Resource = keyof typeof RESOURCES

function describePlaces(count: number): string {
  return count === 0 ? 'no place for a Pod' : 'a place for a Pod'
}

/** A workload, and the Pod that it would create. */
export interface Demand {
  readonly workload: Workload
  readonly pod: Pod
}

export interface Shortage {
  readonly workload: Workload
  readonly resource: Resource
  /** Such as `requests 25m of CPU, and node1 has 10m of CPU left`. */
  readonly reason: string
}

export function checkRoom({ situation, trial }: Observation): Finding[] {
  const demands = trial.objects.filter(isWorkload).map(workload => ({
    workload,
    pod: trial.pods.find(({ owner }) => owner === titleOf(workload))?.admitted ?? podOf(workload),
  }))
  const shortages = shortagesOf(situation.state, demands).map(({ workload, resource, reason }) => {
    const remedy =
      resource === 'pods' ? "Remove a Pod, or raise the kubelet's maxPods" : 'Make room, or lower its request'
    return `${titleOf(workload)} ${reason}, so it would evict other Pods or stay Pending. ${remedy}`
  })
  // This value asks for the requests on a full node.
  const isWanted = situation.values.speaker?.prioritize === true
  return (shortages.length > 0 ? shortages : shortagesInUpdate(situation, demands)).map(message =>
    isWanted ? warning(message) : failure('room', message),
  )
}

/**
 * Helm and other tools replace the Pods of all workloads at once. A controller that waits for room then takes that of
 * an old speaker, and the new speaker preempts another Pod. So such an update needs room for one more controller.
 */
function shortagesInUpdate({ state, running, manager }: Situation, demands: readonly Demand[]): string[] {
  if (running === undefined || (running.release === undefined && manager === undefined)) return []
  const replaced = demands.filter(({ workload }) => {
    const live = running.workloads.find(one => isSameObject(one, workload))
    return live && changesPods(live, workload)
  })
  const controllers = replaced.find(({ workload }) => isComponent(workload, 'controller'))
  if (controllers === undefined) return []
  const { workload, pod } = controllers
  const oneMore = { ...workload, spec: { ...workload.spec, replicas: (workload.spec.replicas ?? 1) + 1 } }
  const daemons = replaced.filter(({ workload }) => workload.kind === 'DaemonSet')
  return shortagesOf(state, [{ workload: oneMore, pod }])
    .filter(({ resource }) => daemons.some(daemon => requestOf(daemon.pod, resource) > 0))
    .map(
      ({ reason }) =>
        `an update of both controllers and speakers could evict other Pods: one more controller ${reason}. ` +
        'Make room for it on one node',
    )
}

/** Earlier demands get the room first. A Pod that takes no more than the one that it replaces always fits. */
export function shortagesOf(state: Pick<ClusterState, 'nodes' | 'pods'>, demands: readonly Demand[]): Shortage[] {
  const podsByNode = groupBy(state.pods.filter(isActive), ({ spec }) => spec?.nodeName)
  return (Object.keys(RESOURCES) as Resource[]).flatMap(resource => {
    const rooms = state.nodes
      .filter(isReady)
      .map(node => new Room(node, podsByNode.get(node.metadata.name) ?? [], resource))
    return demands.flatMap(demand => place(demand, rooms, resource) ?? [])
  })
}

/** Takes the room for all Pods of a workload. */
function place({ workload, pod }: Demand, all: readonly Room[], resource: Resource): Shortage | undefined {
  const { format } = RESOURCES[resource]
  const request = requestOf(pod, resource)
  const rooms = all.filter(room => room.admits(workload))
  const formerRequests = rooms.flatMap(room => room.release(workload))
  const count = workload.kind === 'DaemonSet' ? rooms.length : (workload.spec.replicas ?? 1)
  const grows = formerRequests.length < count || formerRequests.some(former => former < request)
  const full: string[] = []
  for (let index = 0; index < count && rooms.length > 0; index++) {
    const room = workload.kind === 'DaemonSet' ? rooms[index]! : emptiestOf(rooms)
    if (request > 0 && room.free < request) full.push(`${room.name} has ${format(Math.max(room.free, 0))} left`)
    else room.free -= request
  }
  if (!grows || full.length === 0) return undefined
  return { workload, resource, reason: `requests ${format(request)}, and ${shortList([...new Set(full)])}` }
}

const emptiestOf = (rooms: readonly Room[]) => rooms.reduce((best, room) => (room.free > best.free ? room : best))

/** What one node has left of one resource. */
class Room {
  readonly name: string
  free: number
  readonly #node: Node
  readonly #pods: readonly Pod[]
  readonly #resource: Resource

  constructor(node: Node, pods: readonly Pod[], resource: Resource) {
    this.name = node.metadata.name
    this.#node = node
    this.#pods = pods
    this.#resource = resource
    const allocatable = RESOURCES[resource].parse(node.status.allocatable?.[resource])
    this.free = allocatable - sum(pods.map(pod => requestOf(pod, resource)))
  }

  admits(workload: Workload): boolean {
    return this.#pods.some(pod => belongsTo(pod, workload)) || mayRunOn(workload, this.#node)
  }

  /** Frees what the workload's present Pods request, and returns those requests. */
  release(workload: Workload): number[] {
    const requests = this.#pods.filter(pod => belongsTo(pod, workload)).map(pod => requestOf(pod, this.#resource))
    this.free += sum(requests)
    return requests
  }
}

/**
 * Init containers run one by one before the others. A sidecar is one that stays, and so also runs beside the later
 * ones. A limit alone counts as the request.
 */
function requestOf({ spec }: Pod, resource: Resource): number {
  if (resource === 'pods') return 1
  const { parse } = RESOURCES[resource]
  const of = ({ resources }: Container) => parse(resources?.requests?.[resource] ?? resources?.limits?.[resource])
  let ofSidecars = 0
  let atStart = 0
  const initContainers: Container[] = spec?.initContainers ?? []
  for (const container of initContainers) {
    atStart = Math.max(atStart, ofSidecars + of(container))
    if (container.restartPolicy === 'Always') ofSidecars += of(container)
  }
  const lasting = ofSidecars + sum((spec?.containers ?? []).map(of))
  return Math.max(lasting, atStart, parse(spec?.resources?.requests?.[resource])) + parse(spec?.overhead?.[resource])
}

const sum = (numbers: readonly number[]) => numbers.reduce((total, number) => total + number, 0)
