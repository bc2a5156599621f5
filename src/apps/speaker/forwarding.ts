/** Builds the check of kube-proxy's health port from the flags. */
import { systemStreams } from '../../adapters/system/tcp.ts'
import { ForwardingCheck, type ForwardingCheckOptions, httpGet } from '../../control/speaker/forwarding/index.ts'
import type { ProbeOptions } from '../../control/speaker/probe/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import type { Membership, StreamTarget } from '../../ports/index.ts'
import { Fatal, type Platform } from '../daemon.ts'
import type { SpeakerFlags } from './flags.ts'

export function composeForwardingCheck(
  { flags, recorder, metrics, clock, log }: Platform<SpeakerFlags>,
  {
    membership,
    sessions,
    services,
    nodes,
  }: Pick<ForwardingCheckOptions, 'sessions' | 'services' | 'nodes'> & { membership: Membership },
): ForwardingCheck {
  return new ForwardingCheck({
    node: flags['node-name'],
    // Without memberlist a speaker cannot tell whether the check fails on all nodes.
    target: membership.members() === undefined ? undefined : readHealthAddress(flags),
    drainCordoned: flags['drain-cordoned'],
    get: httpGet(systemStreams, clock),
    membership,
    sessions,
    services,
    nodes,
    recorder,
    metrics,
    clock,
    log,
  })
}

/** For probes, which want to know it now. */
export function proxyOptions(
  { flags, clock }: Platform<SpeakerFlags>,
  nodes: ForwardingCheckOptions['nodes'],
): ProbeOptions['proxy'] {
  const healthPort = readHealthAddress(flags)
  const ownNode = () => nodes.get({ name: flags['node-name'] })
  return healthPort && { healthPort, get: httpGet(systemStreams, clock), ownNode }
}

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
