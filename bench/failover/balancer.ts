/** What the benchmark needs of a load balancer. */
export interface Balancer {
  /** The processes that it runs on the node. */
  pids(node: string): number[]
  /** Kills them and all others of the node, and cuts its links. */
  kill(node: string): Promise<void>
  /** Repairs the node. */
  heal(): Promise<void>
  close(): void
}
