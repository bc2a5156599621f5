import type { ConfigMapResource, ServiceResource } from '../../../api/index.ts'
import type { AddressSources, PoolUsage } from '../../../core/allocator/index.ts'
import type { Informer, KubeApi, Metrics } from '../../../ports/index.ts'
import type { ClusterUse } from '../../shared/cluster-use/index.ts'
import type { RecordKeeperOptions } from '../records/index.ts'

export interface ServiceControllerOptions extends RecordKeeperOptions {
  readonly services: Informer<ServiceResource>
  readonly api: KubeApi
  readonly metrics: Metrics
  readonly sources: AddressSources
  /** `--lb-class`. Empty: Services without a class. */
  readonly lbClass: string
  /** Whether this process leads from the start. False if it first has to get the Lease. Default true. */
  readonly active?: boolean
  /**
   * Whether the Lease is still valid by the clock. Checked before each decision and each write. Absent: there is no
   * Lease.
   */
  readonly leads?: () => boolean
  /** Whether the pools that were set last are known to lack changes. Absent: never. */
  readonly arePoolsBehind?: () => boolean
  /** A Service keeps its address until the requested one is free. Default false. */
  readonly keepUntilReplaced?: boolean
  /**
   * How long Services keep their addresses while there are no pools. Infinity: until there are pools again. Default 0.
   */
  readonly noPoolsGraceMs?: number
  /** How long Services keep their addresses while their own pool is missing and others exist. Default 0. */
  readonly poolReturnGraceMs?: number
  /** ConfigMaps in the MetalLB namespace, to find a configuration from before 0.13. */
  readonly configMaps?: Informer<ConfigMapResource>
  /** The addresses that the cluster itself uses. Absent: none are known. */
  readonly clusterUse?: Pick<ClusterUse, 'ranges' | 'whenKnown' | 'onChange' | 'refresh'>
  /** The number of status writes at the same time. Default 8. */
  readonly writers?: number
}

/** The counters of the pools. */
export interface UsageSource {
  /** Undefined for a pool that is not in force. */
  usage(pool: string): PoolUsage | undefined
  /** Whether the counters are valid: this process leads and knows every address in use. */
  readonly isKnown: boolean
  /** Calls the listener with the names of pools that were added, removed, or whose counters changed. */
  onUsage(listener: (pools: readonly string[]) => void): () => void
}
