/** Addresses of Services that belong to hosts too, as speakers report in their ConfigurationStates. */
import { addressConflictsOf, hostAddressesOf, parseNode } from '../../api/index.ts'
import { isSpeakerState, nodeOfState } from '../../control/shared/config/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { labelValue } from '../../core/labels.ts'
import type { Cluster } from '../source/index.ts'
import type { Found } from './problem-row.ts'
import type { ServiceRow } from './services.ts'

type Claim = Pick<Found, 'status' | 'code' | 'summary'>

export function hostProblems(cluster: Cluster, services: readonly ServiceRow[]): Found[] {
  const [hosts, conflicts] = [hostsIn(cluster), conflictsIn(cluster)]
  return services.flatMap(({ id, addresses, layer2 }) =>
    addresses.flatMap((ip): Found[] => {
      // A dead node cannot withdraw its report, so only that of an owner counts.
      const reported = conflicts.size === 0 ? [] : layer2.map(node => conflicts.get(`${labelValue(node)} ${ip}`))
      const claims = [hosts.get(ip), ...reported].filter(claim => claim !== undefined)
      const claim = claims.find(({ status }) => status === 'fail') ?? claims[0]
      if (claim === undefined) return []
      const fix = `give the Service another address, and take ${ip} out of its pool`
      return [{ ...claim, part: 'services', fix, services: [id] }]
    }),
  )
}

/**
 * By address. People request a Node's own address on purpose. A further one on an interface is only a warning, because
 * some providers want their floating addresses there.
 */
function hostsIn({ configurationStates = [], snapshot: { nodes = [] } }: Cluster): Map<string, Claim> {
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
  for (const address of nodes.flatMap(node => parseNode(node).addresses)) hosts.delete(formatAddress(address))
  return hosts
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
