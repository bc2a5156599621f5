/** Addresses of Services that belong to hosts too, as speakers report in their ConfigurationStates. */
import { addressConflictsOf, hostAddressesOf, INTERIM_OWNER_LABEL, parseNode } from '../../api/index.ts'
import { hostRanges } from '../../control/shared/cluster-use/index.ts'
import { isSpeakerState, nodeOfState } from '../../control/shared/config/index.ts'
import { reservedStatement, type UsedRange } from '../../core/allocator/index.ts'
import { groupBy } from '../../core/collections/group-by.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { labelValue } from '../../core/kubernetes/labels.ts'
import { whyDown } from '../explain/index.ts'
import { type Cluster, interfaceAddresses } from '../source/index.ts'
import { listedAddresses } from './own-addresses.ts'
import type { Found } from './problem-row.ts'
import type { ServiceRow } from './services.ts'

type Claim = Pick<Found, 'status' | 'code' | 'summary' | 'fix'>

export function hostProblems(cluster: Cluster, services: readonly ServiceRow[]): Found[] {
  const listed = listedAddresses(cluster)
  const [hosts, conflicts] = [hostsIn(cluster, listed), conflictsIn(cluster)]
  const [kernels, interim] = [answeringKernels(cluster), withInterimOwner(cluster)]
  const reserved = reservedAddresses(cluster, listed)
  return services.flatMap(({ id, addresses, layer2 }) =>
    addresses.flatMap((ip): Found[] => {
      // A dead node cannot withdraw its report, so only that of an owner counts.
      const reported = conflicts.size === 0 ? [] : layer2.map(node => conflicts.get(`${labelValue(node)} ${ip}`))
      // The owner of a dual-stack Service announces only the address that is not another node's.
      const isWithheld = addresses.length > 1 && listed.has(ip)
      const second = interim.has(id) || isWithheld ? undefined : secondNode(ip, layer2, kernels.get(ip))
      const ofSubnet = reservedClaim(ip, reserved.get(ip), layer2.length > 0, reported.some(Boolean))
      const claims = [hosts.get(ip), ofSubnet, ...reported, second].filter(claim => claim !== undefined)
      const claim = claims.find(({ status }) => status === 'fail') ?? claims[0]
      if (claim === undefined) return []
      const fix = `give the Service another address, and take ${ip} out of its pool`
      return [{ part: 'services', fix, ...claim, services: [id] }]
    }),
  )
}

/**
 * By address. People request a Node's own address on purpose. A further one on an interface is only a warning, because
 * some providers want their floating addresses there.
 */
function hostsIn({ configurationStates = [] }: Cluster, listed: ReadonlySet<string>): Map<string, Claim> {
  const code = 'addressUsedByCluster'
  const hosts = new Map<string, Claim>()
  for (const state of configurationStates.filter(isSpeakerState)) {
    const { gateways, addresses } = hostAddressesOf(state)
    for (const ip of addresses.map(formatAddress))
      hosts.set(ip, {
        status: 'warn',
        code,
        summary: `the Service has ${ip}, which is also on an interface of node ${nodeOfState(state)}`,
      })
    for (const ip of gateways.map(formatAddress))
      hosts.set(ip, { status: 'fail', code, summary: `the Service has ${ip}, the address of a node's gateway` })
  }
  for (const ip of listed) hosts.delete(ip)
  return hosts
}

/** By address: what the nodes' subnets reserve, unless a Node has it. */
function reservedAddresses({ configurationStates }: Cluster, listed: ReadonlySet<string>): Map<string, UsedRange> {
  const reserved = new Map<string, UsedRange>()
  for (const used of hostRanges(configurationStates)) {
    const ip = formatAddress({ family: used.range.family, value: used.range.first })
    if (used.reservedAs !== undefined && !listed.has(ip)) reserved.set(ip, used)
  }
  return reserved
}

/** Many clients do reach the first address of a subnet, and a router elsewhere follows a BGP route to the last. */
function reservedClaim(
  ip: string,
  used: UsedRange | undefined,
  isLayer2: boolean,
  hasConflict: boolean,
): Claim | undefined {
  if (used === undefined) return undefined
  const status = hasConflict || (isLayer2 && used.reservedAs === 'broadcast') ? 'fail' : 'warn'
  return { status, code: 'reservedAddress', summary: reservedStatement(ip, used.by) }
}

/** Fails if the owner is not among the nodes whose kernel answers for the address. */
function secondNode(
  ip: string,
  [owner]: readonly string[],
  kernels: readonly { node: string }[] = [],
): Claim | undefined {
  const nodes = kernels.map(({ node }) => node)
  if (owner === undefined || nodes.length === 0 || nodes.includes(owner)) return undefined
  return {
    status: 'fail',
    code: 'addressConflict',
    summary: `two nodes answer for ${ip}: ${nodes[0]} has it on an interface, and ${owner} announces it`,
    fix: `let node ${nodes[0]} announce it (metallbctl explain service says why it does not), or use another address`,
  }
}

/**
 * By address: the running nodes that have it on an interface. Without a speaker's report, a Node's InternalIP counts.
 * An ExternalIP does not, because it may be on a NAT gateway.
 */
function answeringKernels(cluster: Cluster) {
  const reported = interfaceAddresses(cluster)
  const reporting = new Set(reported.map(({ node }) => node))
  const { nodes = [] } = cluster.snapshot
  const internal = nodes
    .filter(({ metadata }) => !reporting.has(metadata.name))
    .map(parseNode)
    .flatMap(({ name, internalAddresses }) => internalAddresses.map(address => ({ node: name, address })))
  const down = new Set(nodes.filter(whyDown).map(({ metadata }) => metadata.name))
  const running = [...reported, ...internal].filter(({ node }) => !down.has(node))
  return groupBy(running, ({ address }) => formatAddress(address))
}

/** An interim owner answers with the MAC of the node whose speaker is absent. */
function withInterimOwner({ l2Statuses }: Cluster): Set<string> {
  const interim = l2Statuses.filter(({ metadata }) => metadata.labels?.[INTERIM_OWNER_LABEL] !== undefined)
  return new Set(interim.map(({ status }) => `${status?.serviceNamespace}/${status?.serviceName}`))
}

/** By node and address. */
function conflictsIn({ configurationStates = [] }: Cluster): Map<string, Claim> {
  const conflicts = new Map<string, Claim>()
  for (const state of configurationStates)
    for (const { ip, mac, interface: name } of addressConflictsOf(state)) {
      const node = nodeOfState(state)
      const summary = `another host, ${mac}, answers for ${ip} on ${name} of node ${node}`
      conflicts.set(`${node} ${ip}`, { status: 'fail', code: 'addressConflict', summary })
    }
  return conflicts
}
