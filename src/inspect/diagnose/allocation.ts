/** Whether the Service has an address. */
import { parseService, type ServiceResource } from '../../api/index.ts'
import { formatAddress } from '../../core/ip/index.ts'
import { formatReason, type Reason } from '../../core/reason.ts'
import { shortList } from '../../core/words.ts'
import { adviceAgainst } from './advice.ts'
import { type Finding, fail, pass, unknown } from './check.ts'
import type { PhaseChecks } from './facts.ts'

export const allocationChecks: PhaseChecks = {
  service({ service, explained }) {
    if (explained === undefined) return byStatus(service)
    const { addresses, summary, reasons, notHandled } = explained.allocation
    if (addresses.length > 0) return pass('address', summary)
    const considered = reasons.map(formatReason).filter(text => text !== summary)
    const why = considered.length === 0 ? '' : `: ${shortList(considered, '; ')}`
    return fail('address', `the Service has no address: ${summary}${why}`, {
      evidence: considered.length > 1 ? considered : [],
      reason: notHandled ?? reasons[0]?.code,
      fix: notHandled ? adviceAgainst(notHandled) : adviceFor(reasons),
    })
  },
}

function byStatus(service: ServiceResource): Finding {
  const addresses = parseService(service).ingress.flatMap(({ address }) => address ?? [])
  if (addresses.length > 0) return pass('address', `its status shows ${addresses.map(formatAddress).join(', ')}`)
  return unknown('address', 'the Service has no address, and no valid configuration says whether it could have one')
}

function adviceFor(reasons: readonly Reason[]): string {
  const fields = new Set(reasons.flatMap(({ object, field }) => (field ? `${object?.kind ?? ''} ${field}`.trim() : [])))
  const look =
    fields.size === 0 ? 'an IPAddressPool that may serve the Service' : `one of these: ${[...fields].join(', ')}`
  return `change ${look}; kubectl describe service shows what the controller says`
}
