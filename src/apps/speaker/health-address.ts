/** Reads the address of kube-proxy's health port from the flags. */
import { parseAddress } from '../../core/ip/index.ts'
import type { StreamTarget } from '../../ports/index.ts'
import { Fatal } from '../daemon.ts'
import type { SpeakerFlags } from './flags.ts'

/** Undefined if the check is turned off. @throws Fatal */
export function readHealthAddress(flags: Pick<SpeakerFlags, 'kube-proxy-health-address'>): StreamTarget | undefined {
  const provided = flags['kube-proxy-health-address']
  if (provided === '') return undefined
  const [, ipv6, ipv4, digits] = /^(?:\[(.*)\]|([^:]*)):(\d{1,5})$/.exec(provided) ?? []
  const address = parseAddress(ipv6 ?? ipv4 ?? '')
  const port = Number(digits)
  if (address !== undefined && port > 0 && port < 65_536) return { address, port }
  const msg = 'invalid --kube-proxy-health-address, must be an IP address and a port such as 127.0.0.1:10256, or empty'
  throw new Fatal({ op: 'startup', msg, provided })
}
