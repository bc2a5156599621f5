/** Reads the configuration of a cluster, as far as the user may. */
import {
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  communities,
  configMaps,
  ipAddressPools,
  l2Advertisements,
  namespaces,
  nodes,
  secrets,
  services,
} from '../../../api/index.ts'
import { serviceCidrs } from '../../../control/shared/cluster-use/index.ts'
import { apiVersionOf, type KubeObject, type ResourceType } from '../../../core/object.ts'
import { type KubeApi, KubeError } from '../../../ports/index.ts'

export interface Live {
  readonly objects: readonly KubeObject[]
  /** Kinds that the user may not list, or the cluster does not have. */
  readonly unread: readonly string[]
}

const NEEDED = [ipAddressPools, l2Advertisements, communities, nodes, namespaces] as readonly ResourceType[]
const OPTIONAL = [bgpPeers, bgpAdvertisements, bfdProfiles, secrets, configMaps] as readonly ResourceType[]
/** For the addresses that the cluster itself uses. Nothing is noted if these cannot be read. */
const ADDRESS_USERS = [services, serviceCidrs] as readonly ResourceType[]

/** @throws KubeError */
export async function readLive(kube: Pick<KubeApi, 'list'>, namespace: string): Promise<Live> {
  const unread: string[] = []
  const read = async (type: ResourceType, everywhere = !type.namespaced): Promise<KubeObject[]> => {
    const objects = await kube.list(type, everywhere ? {} : { namespace })
    return objects.map(object => ({ ...object, apiVersion: apiVersionOf(type), kind: type.kind }))
  }
  const ifAllowed = (objects: Promise<KubeObject[]>, otherwise: () => void) =>
    objects.catch(error => {
      if (!(error instanceof KubeError && (error.code === 'FORBIDDEN' || error.code === 'NOT_FOUND'))) throw error
      otherwise()
      return []
    })
  const lists = await Promise.all([
    ...NEEDED.map(type => read(type)),
    ...OPTIONAL.map(type => ifAllowed(read(type), () => void unread.push(type.kind))),
    ...ADDRESS_USERS.map(type => ifAllowed(read(type, true), () => {})),
  ])
  return { objects: lists.flat(), unread: unread.sort() }
}
