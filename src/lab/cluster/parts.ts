/** The components of a lab that act on API objects: kubelet, kube-proxy, node controller, and MetalLB's daemons. */
import { endpointSlices, pods, services } from '../../api/kubernetes/index.ts'
import type { Faults } from '../faults/faults.ts'
import type { Processes } from '../host/processes.ts'
import type { NodePlan, Plan } from '../network/topology.ts'
import type { ControlPlane } from './control-plane.ts'
import { Daemons } from './daemons.ts'
import { KubeProxy } from './kube-proxy.ts'
import { Kubelet } from './kubelet.ts'
import { NodeController } from './node-controller.ts'
import { ReturnPathPods } from './return-path-pods.ts'

export interface LabOptions {
  /** Number of nodes; default 3. */
  readonly nodes?: number
  /** Labs of different names are independent. Default `lab`. */
  readonly name?: string
  /** Receives progress and error messages, one line each. */
  readonly log?: (line: string) => void
  /** False starts the cluster without controller and speakers. */
  readonly metallb?: boolean
  readonly speakerFlags?: readonly string[]
  /** Gives the speakers the capability SYS_NICE, for real-time scheduling. */
  readonly sysNice?: boolean
  /** Environment variables of the speakers. */
  readonly speakerEnv?: Readonly<Record<string, string>>
  /** Manifest files that are applied before the daemons start, such as CustomResourceDefinitions. */
  readonly manifests?: readonly string[]
  /** Runs before the first speaker of the node starts. */
  readonly prepareNode?: (node: NodePlan) => Promise<void>
  readonly controllerFlags?: readonly string[]
  /** Adds a direct link without addresses, `uplink`, from each node to the router, for BGP unnumbered. */
  readonly uplinks?: boolean
  /** Time until an unreachable node and its Pods are not ready. Default 5 s; a real cluster waits 40 to 50 s. */
  readonly notReadyAfterMs?: number
}

export interface Parts {
  readonly plane: ControlPlane
  readonly kubelet: Kubelet
  readonly proxy: KubeProxy
  readonly nodeController: NodeController
  readonly daemons: Daemons
  readonly returnPath: ReturnPathPods
}

interface Environment {
  readonly plan: Plan
  readonly dir: string
  readonly plane: ControlPlane
  readonly processes: Processes
  readonly faults: Faults
}

/** Starts kubelet and kube-proxy. The caller starts the daemons. */
export function startParts({ plan, dir, plane, processes, faults }: Environment, options: LabOptions): Parts {
  const { speakerFlags = [], controllerFlags = [], sysNice = false, notReadyAfterMs = 5000, log = () => {} } = options
  const { kube, informers } = plane
  const shared = { nodes: plan.nodes, log }
  const reachable = (node: NodePlan) => faults.reachesApi(node)
  const running = { kube, pods: informers.of(pods), processes }
  const kubelet = new Kubelet({ ...shared, ...running, lab: plan.name, alive: reachable })
  const slices = informers.of(endpointSlices)
  const proxy = new KubeProxy({ ...shared, services: informers.of(services), slices, reachable })
  const nodeController = new NodeController({ kube, kubelet, graceMs: notReadyAfterMs, log })
  const daemons = new Daemons({ plan, dir, plane, processes, speakerFlags, controllerFlags, sysNice })
  kubelet.start()
  proxy.start()
  return { plane, kubelet, proxy, nodeController, daemons, returnPath: new ReturnPathPods(kube, daemons, plan.nodes) }
}
