/** The steps of a scenario. Nodes are given by their number. */
import type { Cluster } from './cluster.ts'

export type Step =
  /** `kill` powers the machine off, `crash` kills the speaker, `leave` stops it with SIGTERM. */
  | { readonly do: 'kill' | 'crash' | 'leave'; readonly node: number }
  /**
   * Starts the speaker, or starts or restarts kube-proxy. Where kube-proxy starts, it writes its rules after this time.
   */
  | { readonly do: 'start' | 'startProxy'; readonly node: number; readonly syncMs: number }
  /** `breakProxy` stops kube-proxy and deletes its rules. */
  | { readonly do: 'breakProxy' | 'drain' | 'undrain'; readonly node: number }
  /** `freeze` stops the process for this time, `jump` changes its wall clock. */
  | { readonly do: 'freeze' | 'jump'; readonly node: number; readonly ms: number }
  /** Separates these nodes from all others. */
  | { readonly do: 'partition'; readonly side: readonly number[] }
  /** Cuts one direction of a node's link. */
  | { readonly do: 'receivesNothing' | 'sendsNothing'; readonly node: number }
  /** Cuts the path between two nodes, in one direction or both. */
  | { readonly do: 'cut'; readonly from: number; readonly to: number; readonly both: boolean }
  | { readonly do: 'heal' }
  | { readonly do: 'run'; readonly ms: number }
  /** Runs until owners and members are as expected. */
  | { readonly do: 'settle' }
  /** Runs until the ARP entry of each client leads to a node that can serve. */
  | { readonly do: 'expectClientsServed' }
  /** Runs for this time, in which no owner or member may change. */
  | { readonly do: 'expectNoChange'; readonly ms: number }

export async function perform(cluster: Cluster, step: Step): Promise<unknown> {
  const name = (n: number) => cluster.names[n]!
  switch (step.do) {
    case 'start':
      return cluster.start(name(step.node), undefined, step.syncMs)
    case 'startProxy':
      return cluster.health.startProxy(name(step.node), step.syncMs)
    case 'breakProxy':
      return cluster.health.stopProxy(name(step.node), 'rules are gone')
    case 'drain':
    case 'undrain':
      return cluster.health.drain(name(step.node), step.do === 'drain')
    case 'kill':
    case 'crash':
    case 'leave':
      return cluster[step.do](name(step.node))
    case 'freeze':
    case 'jump':
      return cluster[step.do](name(step.node), step.ms)
    case 'partition':
      return cluster.partition(step.side.map(name))
    case 'receivesNothing':
    case 'sendsNothing':
      return cluster.oneWay(name(step.node), step.do)
    case 'cut':
      return cluster.cut([name(step.from)], [name(step.to)], step.both)
    case 'heal':
      return cluster.heal()
    case 'run':
    case 'expectNoChange':
      return cluster[step.do](step.ms)
    case 'settle':
    case 'expectClientsServed':
      return cluster[step.do]()
  }
}
