import type { KubeClient } from '../../../src/adapters/kube/index.ts'
import type { NodePlan, Plan } from '../../../src/lab/index.ts'

/** The steps of faults that differ between the lab and real Kubernetes. Both have the same network. */
export interface Controls {
  readonly plan: Plan
  readonly kube: KubeClient
  /** The node of the API server, if it runs on one. */
  readonly apiNode?: string
  /** Ends all processes of the node, also frozen ones. After SIGTERM some may go on running. */
  stopPrograms(node: NodePlan, signal: 'SIGTERM' | 'SIGKILL'): Promise<void>
  /** Starts them again, except kubelet and kube-proxy. */
  startPrograms(node: NodePlan): Promise<void>
  /** While its kubelet runs, a node starts a speaker that has ended again. */
  setKubelet(node: NodePlan, runs: boolean): Promise<void>
  setKubeProxy(node: NodePlan, runs: boolean): Promise<void>
  setNodeFrozen(node: NodePlan, isFrozen: boolean): Promise<void>
  /** Does nothing if no speaker runs on the node. */
  signalSpeaker(node: NodePlan, signal: 'SIGSTOP' | 'SIGCONT' | 'SIGKILL'): Promise<void>
  /** Lets the kubelet report the new address of its node. */
  reportAddress(node: NodePlan): Promise<void>
  setApiAccess(node: NodePlan, isOpen: boolean): Promise<void>
  setApiServer(runs: boolean): Promise<void>
  /** Kills the controllers. They are back after `startController` at the latest. */
  killController(): Promise<void>
  startController(): Promise<void>
  /** Deletes the speaker's Pod. */
  replaceSpeaker(node: NodePlan): Promise<void>
  /** Begins to replace all speakers, each when the others are ready. */
  beginRollout(): Promise<void>
  /** Only in the lab. */
  setHealthPort?(node: NodePlan, isOpen: boolean): Promise<void>
}
