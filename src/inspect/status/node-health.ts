/** Problems that speakers report about their nodes. Each speaker knows the reports of all. */
import { NodeSubnets, nodeOutdated, outdatedNodes, whyNoNdp } from '../../core/announcement/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { parseAddress } from '../../core/ip/index.ts'
import { adviceAgainst, unhealthyProxies } from '../diagnose/index.ts'
import { type Cluster, NOT_QUERIED } from '../source/index.ts'
import type { Observed } from './observed.ts'
import type { Found } from './problem-row.ts'
import type { ServiceRow } from './services.ts'

/** A warning: other nodes take over, and the rules that kube-proxy has written keep working. */
export function proxyProblems({ answers: { views } = NOT_QUERIED }: Observed): Found[] {
  const code = 'kubeProxyUnhealthy'
  return [...groupBy(unhealthyProxies(views), ({ reason, fix }) => `${reason} ${fix}`).values()].map(group => ({
    status: 'warn',
    part: 'speakers',
    code,
    summary: group[0].summary,
    fix: group[0].fix,
    nodes: group.map(({ node }) => node!).sort(),
  }))
}

/** A warning, because other nodes take over. Their speakers tell, since that of the node may be unreachable. */
export function outdatedProblems({ answers: { views } = NOT_QUERIED }: Observed): Found[] {
  const nodes = views.flatMap(({ speaker }) => outdatedNodes(new Map(Object.entries(speaker.reports ?? {}))))
  return [...new Set(nodes)].map(node => {
    const { code, message } = nodeOutdated(node)
    return {
      status: 'warn',
      part: 'speakers',
      code: 'speakerLacksApiServer',
      summary: message,
      fix: adviceAgainst(code),
      nodes: [node],
    }
  })
}

/** IPv6 addresses whose owner cannot answer for them. */
export function ndpProblems(
  { cluster, answers: { views } = NOT_QUERIED }: Observed,
  services: readonly ServiceRow[],
): Found[] {
  const reports = views.flatMap(({ speaker }) => Object.entries(speaker.reports ?? {}))
  const lacking = new Map(reports.filter(([, { withoutNdp }]) => withoutNdp))
  if (lacking.size === 0) return []
  const named = namedInterfaces(cluster)
  return services.flatMap(({ id, addresses, layer2: [owner] }): Found[] => {
    const address = addresses.map(ip => parseAddress(ip)).find(one => one?.family === 'ipv6')
    if (owner === undefined || address === undefined) return []
    const reason = whyNoNdp(owner, lacking.get(owner), address, named.get(id) ?? 'all')
    if (reason === undefined) return []
    const { message: summary, fix } = reason
    return [
      { status: 'fail', part: 'services', code: 'noLinkLocalAddress', summary, fix, services: [id], nodes: [owner] },
    ]
  })
}

/** By Service, unless it is announced on all interfaces. */
function namedInterfaces({ l2Statuses }: Cluster): Map<string, string[]> {
  const named = new Map<string, string[]>()
  for (const { status } of l2Statuses) {
    const names = status?.interfaces?.flatMap(({ name }) => name ?? [])
    if (names?.length) named.set(`${status!.serviceNamespace}/${status!.serviceName}`, names)
  }
  return named
}

/** A warning, because a link without an address may work. Advertisements that name interfaces are not judged. */
export function subnetProblems(
  { cluster, answers: { views } = NOT_QUERIED }: Observed,
  services: readonly ServiceRow[],
): Found[] {
  if (views.length === 0) return []
  const reports = views.flatMap(({ speaker }) => Object.entries(speaker.reports ?? {}))
  const subnets = new NodeSubnets(new Map(reports))
  const withInterfaces = namedInterfaces(cluster)
  return services.flatMap(({ id, addresses, layer2: [owner] }) => {
    if (owner === undefined || withInterfaces.has(id)) return []
    const parsed = addresses.flatMap(text => parseAddress(text) ?? [])
    return subnets.warningsFor(owner, parsed).map(
      ({ code, message }): Found => ({
        status: 'warn',
        part: 'services',
        code: 'ownerOffNetwork',
        summary: message,
        fix: adviceAgainst(code),
        services: [id],
        nodes: [owner],
      }),
    )
  })
}
