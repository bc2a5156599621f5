/** The schema of `evpn` in a router of an FRRConfiguration. MetalLB never writes it, but other users of frr-k8s do. */
import { flag, int32, list, record, type Schema, text } from './schema.ts'

/**
 * Route distinguishers and route targets have 6 bytes (RFC 4364 section 4.2, RFC 4360 section 4). An IPv4 address or a
 * 4-byte AS number leaves 2 of them for the assigned number.
 */
const FITS = {
  rule: [
    "uint(self.split(':')[1]) <=",
    "(self.startsWith('*') || (!self.contains('.') && uint(self.split(':')[0]) <= 65535u) ? 4294967295u : 65535u)",
  ].join(' '),
  message: 'the number after the colon has 2 bytes after an IPv4 address or a 4-byte AS number, and else 4',
}

function identifier(description: string, administrator = '[0-9.]+'): Schema {
  return text(description, {
    maxLength: 21,
    pattern: `^(${administrator}):[0-9]+$`,
    'x-kubernetes-validations': [FITS],
  })
}

const vni = {
  vni: int32('VXLAN network identifier.', { minimum: 1, maximum: 2 ** 24 - 1 }),
  rd: identifier('Route distinguisher: ASN:N or A.B.C.D:N.'),
  exportRTs: list(identifier('ASN:N or A.B.C.D:N.'), 'Route targets of exported routes.', { maxItems: 100 }),
  importRTs: list(identifier('ASN:N, A.B.C.D:N or *:N.', '[0-9.]+|[*]'), 'Route targets to import.', { maxItems: 100 }),
}

const advertisePrefixes = list({ type: 'string', enum: ['unicast'] }, 'The prefixes that become type 5 routes.', {
  minItems: 1,
  maxItems: 1,
})

export const evpn: Schema = record(
  {
    advertiseSVI: flag('Send the IP and MAC address of the switched virtual interface as a type 2 route.'),
    advertiseVNIs: text('The VNIs that EVPN neighbors get.', { enum: ['Disabled', 'All'] }),
    l2vnis: list(record(vni, 'A layer 2 VNI.', { required: ['vni'] }), 'For a router with EVPN neighbors.', {
      maxItems: 10,
    }),
    l3vni: record({ ...vni, advertisePrefixes }, 'The layer 3 VNI, for a router without neighbors.', {
      required: ['advertisePrefixes', 'vni'],
    }),
  },
  'EVPN (RFC 7432) over VXLAN.',
)
