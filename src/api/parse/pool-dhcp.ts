/** The annotations of a pool whose IPv4 addresses a DHCP server hands out. */
import type { Pool } from '../../core/config/index.ts'
import type { Range } from '../../core/ip/index.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import type { ObjectReport } from './objects.ts'

export const DHCP_INTERFACE_ANNOTATION = 'metallb.io/dhcp-interface'
const MAC = 'metallb.io/dhcp-mac'
const CLUSTER_NAME = 'metallb.io/dhcp-cluster-name'
/** They choose addresses, which is up to the server. */
const INCOMPATIBLE = ['metallb.io/reservations', 'metallb.io/quarantine']

/** What Linux accepts: at most 15 bytes, without slash, colon or space. */
const INTERFACE_NAME = /^(?!.*[/:])[!-~]{1,15}$/

export function parsePoolDhcp(
  annotations: Readonly<Record<string, string>>,
  ranges: readonly Range[],
  on: ObjectReport,
): Pick<Pool, 'dhcp'> {
  const { [DHCP_INTERFACE_ANNOTATION]: name, [MAC]: mac = 'service', [CLUSTER_NAME]: clusterName } = annotations
  const given = (keys: readonly string[]) => keys.filter(key => annotations[key] !== undefined)
  if (name === undefined) {
    for (const key of given([MAC, CLUSTER_NAME]))
      on.warning({ path: pathOf(key), message: `has no effect without ${DHCP_INTERFACE_ANNOTATION}` })
    return {}
  }
  const invalid = (key: string, expected: string) => {
    const message = `invalid value ${JSON.stringify(excerpt(annotations[key]!))}, must be ${expected}`
    on.error({ path: pathOf(key), message })
  }
  if (!INTERFACE_NAME.test(name)) invalid(DHCP_INTERFACE_ANNOTATION, 'the name of one interface, such as eth0')
  if (mac !== 'service' && mac !== 'node') invalid(MAC, '"service" or "node"')
  if (clusterName !== undefined && !/^[a-z0-9]{1,20}$/.test(clusterName))
    invalid(CLUSTER_NAME, 'up to 20 lower-case letters and digits')
  if (ranges.length > 0 && !ranges.some(({ family }) => family === 'ipv4'))
    on.error({
      path: pathOf(DHCP_INTERFACE_ANNOTATION),
      message: 'DHCP leases IPv4 addresses, and the pool has none',
      hint: "add the DHCP server's range to spec.addresses",
    })
  for (const key of given(INCOMPATIBLE))
    on.error({
      path: pathOf(key),
      message: `not possible together with ${DHCP_INTERFACE_ANNOTATION}: the DHCP server chooses the addresses`,
      hint: 'reserve addresses on the DHCP server',
    })
  return { dhcp: { interface: name, usesNodeMac: mac === 'node', ...(clusterName !== undefined && { clusterName }) } }
}

function pathOf(annotation: string): string {
  return `metadata.annotations[${annotation}]`
}
