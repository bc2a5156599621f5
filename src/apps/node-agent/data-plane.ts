import { hasTranslatedConnection } from '../../adapters/linux/netlink/conntrack.ts'
import { interfaceIndex } from '../../adapters/linux/netlink/route-query.ts'
import { kubeProxyRulesCheck } from '../../adapters/linux/nftables/index.ts'
import { systemStreams } from '../../adapters/system/tcp.ts'
import { DataPlaneDetector, httpGet } from '../../control/shared/data-plane/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { type Clock, KUBE_PROXY_PORT } from '../../ports/index.ts'

/** Resolves after the first query, so that no feature reports a problem for lack of it. */
export async function detectDataPlane(clock: Clock): Promise<DataPlaneDetector> {
  const detector = new DataPlaneDetector({
    healthPort: { address: parseAddress('127.0.0.1')!, port: KUBE_PROXY_PORT },
    get: httpGet(systemStreams, clock),
    hasInterface: name => interfaceIndex(name) !== undefined,
    netfilter: { hasKubeProxyRules: kubeProxyRulesCheck(), hasTranslatedConnection },
    clock,
  })
  await detector.refresh()
  return detector
}
