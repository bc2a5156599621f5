import type { PodResource } from '../../../api/kubernetes/index.ts'
import { memoized } from '../../../core/collections/memoized.ts'
import type { Family } from '../../../core/ip/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { Informer } from '../../../ports/index.ts'

/** The other speakers: their Pods, from an informer limited to namespace and labels, or a fixed list of addresses. */
export type Peers = { readonly pods: Informer<PodResource>; readonly family: Family } | readonly string[]

/** Calls `found` with the addresses of the other speakers, now and after each change. The result ends that. */
export function followSpeakers(
  peers: Peers,
  ownNode: string,
  found: (addresses: ReadonlySet<string>) => void,
): () => void {
  if (!('pods' in peers)) {
    found(new Set(peers))
    return () => {}
  }
  const { pods, family } = peers
  const report = () => found(speakerAddresses(pods.list(), ownNode, family))
  let stop = () => {}
  let stopped = false
  void pods.whenSynced().then(() => {
    if (stopped) return
    let isReplay = true // `subscribe` first calls the listener for each existing Pod
    stop = pods.subscribe(() => isReplay || report())
    isReplay = false
    report()
  })
  return () => {
    stopped = true
    stop()
  }
}

/** Addresses of the running Pods on other nodes that have an address of the family. */
export function speakerAddresses(pods: readonly PodResource[], ownNode: string, family: Family): Set<string> {
  const addresses = new Set<string>()
  for (const pod of pods) {
    const { spec, status } = pod
    if (spec?.nodeName === ownNode || status?.phase === 'Succeeded' || status?.phase === 'Failed') continue
    const address = addressesOf(pod)[family]
    if (address !== undefined) addresses.add(address)
  }
  return addresses
}

const addressesOf = memoized(({ status }: PodResource): Record<Family, string | undefined> => {
  const candidates = [...(status?.podIPs ?? []).map(({ ip }) => ip), status?.podIP ?? '']
  const first = (family: Family) => candidates.find(text => parseAddress(text)?.family === family)
  return { ipv4: first('ipv4'), ipv6: first('ipv6') }
})
