/** Problems of a Service whose address a DHCP server hands out. */
import { DHCP_INTERFACE_ANNOTATION, dhcpLeases, parseService } from '../../../../api/index.ts'
import { type DhcpLease, type LeaseProblem, leaseText } from '../../../../core/dhcp/index.ts'
import { leasesOf } from '../../../source/index.ts'
import type { ServiceSubject } from '../../facts.ts'
import { type Details, fail, pass, unknown, warn } from '../../finding.ts'
import { defineProblems } from '../../problem.ts'

export const DHCP = defineProblems([
  {
    code: 'dhcpCrdMissing',
    check: 'dhcp-lease',
    seen: 'the pool uses DHCP, and the API server does not know the kind DHCPLease',
    affects: ['pool'],
    service(subject) {
      if (!usesDhcp(subject) || !subject.cluster.missing?.includes(dhcpLeases.plural)) return undefined
      return fail('the pool uses DHCP, and the CustomResourceDefinition of DHCPLease is missing', {
        fix: 'apply the CustomResourceDefinitions and Roles of the installed version',
      })
    },
  },
  {
    code: 'noDhcpLease',
    check: 'dhcp-lease',
    seen: 'the DHCPLease of the Service has no address',
    affects: ['pool'],
    service: subject =>
      leasesIn(subject)
        .filter(({ binding }) => binding === undefined)
        .map(lease => {
          const finding = subject.explained?.allocation.addresses.length ? warn : fail
          return finding('the Service has no DHCP lease', { cause: leaseText(lease), ...detailsOf(lease) })
        }),
  },
  {
    code: 'dhcpLeaseNotRenewed',
    check: 'dhcp-lease',
    seen: 'the DHCP server does not answer the renewals of the lease',
    sparesTraffic: true,
    service: subject =>
      leasesIn(subject).flatMap(lease =>
        lease.binding && lease.problem
          ? warn('the DHCP server does not renew the lease', { cause: lease.problem.message, ...detailsOf(lease) })
          : [],
      ),
  },
  {
    check: 'dhcp-lease',
    service(subject) {
      const leases = leasesIn(subject)
      if (leases.length > 0) return pass(leases.map(leaseText).join('; '))
      const isUnread = subject.cluster.dhcpLeases === undefined
      return isUnread && usesDhcp(subject) ? unknown('the DHCPLeases were not read') : undefined
    },
  },
])

/** Whether the Service has an IPv4 address of a pool with DHCP, or waits for one. */
function usesDhcp({ cluster, explained }: ServiceSubject): boolean {
  const { pool: name, addresses = [], reasons = [] } = explained?.allocation ?? {}
  if (addresses.length === 0) return reasons.some(({ code }) => code === 'waitingForLease')
  const pool = cluster.snapshot.pools?.find(({ metadata }) => metadata.name === name)
  const hasIpv4 = addresses.some(({ family }) => family === 'ipv4')
  return hasIpv4 && pool?.metadata.annotations?.[DHCP_INTERFACE_ANNOTATION] !== undefined
}

function leasesIn({ cluster, service }: ServiceSubject): DhcpLease[] {
  return cluster.dhcpLeases?.length ? leasesOf(cluster, parseService(service)) : []
}

function detailsOf(lease: DhcpLease): Details {
  const { problem, node, clientId, mac } = lease
  const evidence = [`DHCPLease ${lease.name}: client identifier ${clientId}, MAC ${mac ?? 'of the node'}`]
  if (problem !== undefined) return { evidence, reason: problem.reason, fix: fixFor(problem.reason, lease) }
  return {
    evidence,
    fix:
      node === undefined
        ? `see that a node has the interface ${lease.interface}, that it is up, and that its speaker is of this release`
        : 'try again in 15 seconds',
  }
}

function fixFor(reason: LeaseProblem['reason'], { pool, mac, interface: name }: DhcpLease): string {
  const server = `see that a DHCP server runs on the network of ${name}`
  const taken =
    mac === undefined
      ? `remove the annotation metallb.io/dhcp-mac from IPAddressPool ${pool}`
      : "compare the DHCP server's range and leases with the nodes' addresses and with kubectl get dhcpleases"
  return {
    NoOffer:
      mac === undefined
        ? `${server} and has free addresses`
        : `${server} and has free addresses; if the network drops other MACs than the node's, ` +
          `set metallb.io/dhcp-mac: node on IPAddressPool ${pool}`,
    NotRenewed: server,
    Expired: server,
    OutsidePool: `make spec.addresses of IPAddressPool ${pool} agree with the range of the DHCP server`,
    NotRequestedAddress: 'reserve the address on the DHCP server, or let the Service request none',
    NodeAddress: taken,
    LeasedToOther: taken,
    AddressInUse: "take the addresses of other hosts out of the DHCP server's range",
    LeaseTooShort: 'set a longer lease time on the DHCP server',
    Refused: "read the DHCP server's log",
  }[reason]
}
