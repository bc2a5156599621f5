import type { KubeClient } from '../../../src/adapters/kube/index.ts'
import type { NodePlan, Plan } from '../../../src/lab/index.ts'

/** What differs between the lab and real Kubernetes. Both have the same network. */
export interface Testbed {
  readonly plan: Plan
  readonly kube: KubeClient
  readonly kubeconfig: string
  /** The node of the API server, if it runs on one. */
  readonly apiNode?: string
  /** While its kubelet runs, a node starts a speaker that has ended again. */
  setKubelet(node: NodePlan, runs: boolean): Promise<void>
  setKubeProxy(node: NodePlan, runs: boolean): Promise<void>
  setApiAccess(node: NodePlan, isOpen: boolean): Promise<void>
  /** Kills the controllers. They are back after `startController` at the latest. */
  killController(): Promise<void>
  startController(): Promise<void>
  replaceSpeaker(node: NodePlan): Promise<void>
  /** Begins to replace all speakers, each when the others are ready. */
  beginRollout(): Promise<void>
  isRolledOut(): Promise<boolean>
  /** Copies the daemons' logs into the folder. */
  saveLogs(folder: string): void
  close(): Promise<void>
  /** Only in the lab. */
  setHealthPort?(node: NodePlan, isOpen: boolean): Promise<void>
  renumber?(node: NodePlan, address: string): Promise<void>
}
