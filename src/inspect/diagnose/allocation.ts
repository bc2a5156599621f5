/** Whether the Service has an address. */

import { parseService } from '../../api/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { objectKey } from '../../core/object.ts'
import { formatReason, type Reason } from '../../core/reason.ts'
import { type Check, checksOf } from './check.ts'
import type { Facts } from './facts.ts'

const { pass, fail, unknown } = checksOf('allocation')

/** Reasons in the sentence itself; all are in the evidence. */
const SHOWN = 3

export function checkAllocation({ key, cluster, explained }: Facts): Check[] {
  if (explained === undefined) return [byStatus(key, cluster)]
  const { addresses, summary, reasons } = explained.allocation
  if (addresses.length > 0) return [pass('address', summary)]
  const considered = reasons.map(formatReason).filter(text => text !== summary)
  const [first] = reasons
  const more = considered.length > SHOWN ? ` and ${considered.length - SHOWN} more` : ''
  const why = considered.length === 0 ? '' : `: ${considered.slice(0, SHOWN).join('; ')}${more}`
  return [
    fail('address', {
      summary: `the Service has no address: ${summary}${why}`,
      ...(considered.length > 1 && { evidence: considered }),
      ...(first && { reason: first.code }),
      fix: adviceFor(reasons),
    }),
  ]
}

function byStatus(key: string, { services }: Facts['cluster']): Check {
  const own = services.find(({ metadata }) => objectKey(metadata) === key)
  const addresses = own === undefined ? [] : parseService(own).ingress.flatMap(({ address }) => address ?? [])
  if (addresses.length > 0) return pass('address', `its status shows ${addresses.map(formatAddress).join(', ')}`)
  return unknown('address', 'the Service has no address, and no valid configuration says whether it could have one')
}

function adviceFor(reasons: readonly Reason[]): string {
  const fields = new Set(reasons.flatMap(({ object, field }) => (field ? `${object?.kind ?? ''} ${field}`.trim() : [])))
  const look =
    fields.size === 0 ? 'an IPAddressPool that may serve the Service' : `one of these: ${[...fields].join(', ')}`
  return `change ${look}; kubectl describe service shows what the controller says`
}
