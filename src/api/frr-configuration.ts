/** frrk8s.metallb.io/v1beta1 FRRConfiguration. frr-k8s merges all those that select a node and configures FRR. */

import type { KubeObject, ResourceType } from '../core/kubernetes/object.ts'
import type { BFDProfileResource } from './bfd-profile.ts'

/** Durations are written as Go prints them, prefixes as CIDRs. */
export interface FrrNeighbor {
  /** Absent for an unnumbered neighbor. */
  address?: string
  interface?: string
  asn?: number
  dynamicASN?: 'internal' | 'external'
  localASN?: number
  sourceaddress?: string
  port?: number
  holdTime?: string
  keepaliveTime?: string
  connectTime?: string
  ebgpMultiHop?: boolean
  bfdProfile?: string
  enableGracefulRestart?: boolean
  dualStackAddressFamily?: boolean
  disableMP?: boolean
  password?: string
  /** Of type `kubernetes.io/basic-auth`, in the namespace of frr-k8s. */
  passwordSecret?: { name?: string; namespace?: string }
  toAdvertise?: {
    allowed?: { mode?: 'all' | 'filtered'; prefixes?: string[] }
    /** `A:B` or `large:A:B:C`. */
    withCommunity?: { community: string; prefixes: string[] }[]
    /** Since frr-k8s 0.0.27. */
    withAsPathPrepend?: { asPathPrepend: number; prefixes: string[] }[]
    withLocalPref?: { localPref: number; prefixes: string[] }[]
  }
  toReceive?: { allowed?: { mode?: 'all' | 'filtered'; prefixes?: { prefix: string; ge?: number; le?: number }[] } }
}

export interface FrrRouter {
  asn: number
  id?: string
  /** Absent: the default VRF. */
  vrf?: string
  neighbors?: FrrNeighbor[]
  /** The prefixes that the router originates. Each neighbor gets those that it is allowed. */
  prefixes?: string[]
}

/** frr-k8s takes the settings of a BFDProfile as they are. */
export interface FrrBfdProfile extends NonNullable<BFDProfileResource['spec']> {
  name: string
}

export interface FRRConfigurationResource extends KubeObject {
  spec?: {
    bgp?: { routers?: FrrRouter[]; bfdProfiles?: FrrBfdProfile[] }
    raw?: { priority?: number; rawConfig?: string }
    /** Empty: every node. */
    nodeSelector?: { matchLabels?: Record<string, string> }
  }
}

export const frrConfigurations: ResourceType<FRRConfigurationResource> = {
  group: 'frrk8s.metallb.io',
  version: 'v1beta1',
  kind: 'FRRConfiguration',
  plural: 'frrconfigurations',
  namespaced: true,
}

/** The result of applying the FRRConfigurations of a node. The object has the node's name. */
export interface FRRNodeStateResource extends KubeObject {
  status?: {
    /** The output of `show running-config`, without passwords. */
    runningConfig?: string
    /** `success`, or the error. */
    lastConversionResult?: string
    lastReloadResult?: string
  }
}

export const frrNodeStates: ResourceType<FRRNodeStateResource> = {
  group: 'frrk8s.metallb.io',
  version: 'v1beta1',
  kind: 'FRRNodeState',
  plural: 'frrnodestates',
  namespaced: false,
}
