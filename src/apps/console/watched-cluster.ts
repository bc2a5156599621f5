/** The cluster as the API server describes it, kept up to date by watches, with the rights of the user. */
import { Informers, type KubeClient } from '../../adapters/kube/index.ts'
import { systemClock as clock } from '../../adapters/system/clock.ts'
import { systemRandom as random } from '../../adapters/system/random.ts'
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  bgpSessionStates,
  communities,
  configurationStates,
  endpointSlices,
  ipAddressPools,
  l2Advertisements,
  namespaces,
  nodes,
  pods,
  serviceBGPStatuses,
  serviceL2Statuses,
  services,
} from '../../api/index.ts'
import type { KubeObject, ResourceType } from '../../core/object.ts'
import type { Observed } from '../../inspect/console/index.ts'
import { type Informer, KubeError, silent } from '../../ports/index.ts'

/** Kinds of the whole cluster. If that is not permitted, those of one namespace are read. */
const EVERYWHERE = { nodes, namespaces, services, endpointSlices }

/** Kinds in the namespace of MetalLB. */
const OWN = {
  pools: ipAddressPools,
  l2Advertisements,
  communities,
  peers: bgpPeers,
  bgpAdvertisements,
  bfdProfiles,
  pods,
  l2Statuses: serviceL2Statuses,
  bgpStatuses: serviceBGPStatuses,
  configurationStates,
  sessionStates: bgpSessionStates,
}

type Kinds = typeof EVERYWHERE & typeof OWN
type Watched = { readonly [K in keyof Kinds]?: Informer<NonNullable<Kinds[K]['reads']>> }

export interface WatchOptions {
  /** The namespace of MetalLB. */
  readonly namespace: string
  /** Whose Services are shown if the user may not list those of all namespaces. */
  readonly own?: string
}

export class WatchedCluster {
  readonly namespace: string
  readonly #informers: Informers
  readonly #watched: Watched
  readonly #unread: readonly string[]

  private constructor(namespace: string, informers: Informers, watched: Watched, unread: readonly string[]) {
    this.namespace = namespace
    this.#informers = informers
    this.#watched = watched
    this.#unread = unread
  }

  /** Resolves when everything was read once. @throws KubeError */
  static async open(client: KubeClient, { namespace, own }: WatchOptions): Promise<WatchedCluster> {
    const informers = new Informers({ client, clock, random, log: silent })
    const unread: string[] = []
    const open = async (name: string, type: ResourceType, within?: string) => {
      const isPermitted = await mayList(client, type, within)
      const isNear = !isPermitted && within === undefined && type.namespaced && own !== undefined
      if (!isPermitted) unread.push(isNear ? `${type.plural} of other namespaces` : type.plural)
      if (!isPermitted && !(isNear && (await mayList(client, type, own)))) return []
      const place = isNear ? own : within
      return [[name, informers.of(type, place === undefined ? {} : { namespace: place })] as const]
    }
    const found = await Promise.all([
      ...Object.entries(EVERYWHERE).map(([name, type]) => open(name, type)),
      ...Object.entries(OWN).map(([name, type]) => open(name, type, namespace)),
    ])
    const watched = Object.fromEntries(found.flat())
    informers.start()
    await Promise.all(found.flat().map(([, informer]) => informer.whenSynced()))
    return new WatchedCluster(namespace, informers, watched as Watched, unread.sort())
  }

  /** Calls the listener after each change of any object. */
  onChange(listener: () => void): void {
    for (const informer of Object.values(this.#watched) as Informer<KubeObject>[]) informer.subscribe(listener)
  }

  read(): Pick<Observed, 'namespace' | 'cluster' | 'l2Statuses' | 'bgpStatuses' | 'lost'> {
    const list = <K extends keyof Kinds>(kind: K) =>
      this.#watched[kind]?.list() as NonNullable<Kinds[K]['reads']>[] | undefined
    const [l2Statuses, bgpStatuses, lost] = [list('l2Statuses'), list('bgpStatuses'), this.#failure()]
    return {
      namespace: this.namespace,
      cluster: {
        snapshot: {
          pools: list('pools'),
          l2Advertisements: list('l2Advertisements'),
          communities: list('communities'),
          nodes: list('nodes'),
          namespaces: list('namespaces'),
          peers: list('peers'),
          bgpAdvertisements: list('bgpAdvertisements'),
          bfdProfiles: list('bfdProfiles'),
        },
        services: list('services') ?? [],
        endpointSlices: list('endpointSlices') ?? [],
        pods: list('pods'),
        l2Statuses: l2Statuses ?? [],
        configurationStates: list('configurationStates'),
        ...(this.#unread.length > 0 && { unread: this.#unread }),
      },
      ...(l2Statuses && { l2Statuses }),
      ...(bgpStatuses && { bgpStatuses }),
      ...(lost !== undefined && { lost }),
    }
  }

  /** Why the API server does not answer. */
  #failure(): string | undefined {
    return this.#informers.status().find(({ error }) => error !== undefined)?.error
  }

  async stop(): Promise<void> {
    await this.#informers.stop()
  }
}

/** False also if the cluster does not have the kind. @throws KubeError */
async function mayList(client: KubeClient, type: ResourceType, namespace: string | undefined): Promise<boolean> {
  try {
    await client.page(type, { ...(namespace !== undefined && { namespace }) }, { limit: 1 })
    return true
  } catch (error) {
    if (error instanceof KubeError && (error.code === 'FORBIDDEN' || error.code === 'NOT_FOUND')) return false
    throw error
  }
}
