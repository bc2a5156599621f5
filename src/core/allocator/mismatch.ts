/** Explains why requested addresses do not match the families of the Service. */
import { type Address, type Family, formatAddress } from '../ip/index.ts'
import type { Service } from '../kubernetes/service.ts'
import { type Reason, worded } from '../reasons/reason.ts'
import type { FamilyRequest } from './request.ts'

const NAMES: Readonly<Record<Family, string>> = { ipv4: 'IPv4', ipv6: 'IPv6' }

/** Says which families the Service has, and how to change them or the request. */
export function familyMismatch(service: Service, { families }: FamilyRequest, requested: readonly Address[]): Reason {
  const { clusterIPs, ipFamilyPolicy } = service
  const shown = `cluster ${clusterIPs.length === 1 ? 'IP' : 'IPs'} ${clusterIPs.join(', ')}`
  if (families === 'dual') {
    const has = `the service has IPv4 and IPv6 (${shown})`
    return reason(`${has} with ipFamilyPolicy ${ipFamilyPolicy}`, 'name one address of each')
  }
  const has = `the service has ${NAMES[families]} only (${shown})`
  const fitting = requested.find(({ family }) => family === families)
  const remedy = fitting === undefined ? `name an ${NAMES[families]} address` : `name ${formatAddress(fitting)} alone`
  return reason(has, `${remedy}, or ${widening(service, families, requested)}`)
}

function widening({ ipFamilyPolicy }: Service, family: Family, requested: readonly Address[]): string {
  const other = NAMES[family === 'ipv4' ? 'ipv6' : 'ipv4']
  if (ipFamilyPolicy !== 'SingleStack')
    return `give the cluster an ${other} service network: ipFamilyPolicy ${ipFamilyPolicy} got no ${other} cluster IP`
  if (requested.length > 1) return 'set spec.ipFamilyPolicy to PreferDualStack'
  return `create the service with spec.ipFamilies [${other}]`
}

function reason(statement: string, fix: string): Reason {
  return { code: 'requestedFamily', ...worded({ statement, fix }), field: 'spec.ipFamilies' }
}
