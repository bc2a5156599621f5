/** Builds the check of kube-proxy's health port from the flags. */
import { systemStreams } from '../../../adapters/system/tcp.ts'
import { openUdp } from '../../../adapters/system/udp.ts'
import { ForwardingCheck, httpGet, passingCheck } from '../../../control/speaker/forwarding/index.ts'
import { parseAddress } from '../../../core/ip/index.ts'
import type { StreamTarget } from '../../../ports/index.ts'
import { checkPort, Fatal } from '../../daemon.ts'
import type { SpeakerFlags } from '../flags.ts'
import type { SpeakerContext, SpeakerFeature } from './feature.ts'

export function forwardingCheck(context: SpeakerContext): SpeakerFeature {
  const { node, flags, membership, caches, recorder, metrics, clock, log } = context
  const port = flags['keep-connections-port']
  checkPort('keep-connections-port', port)
  const openSocket = () => openUdp({ address: '127.0.0.1', port: 0 })
  const forwarding = new ForwardingCheck({
    node,
    // Without memberlist a speaker cannot tell whether the check fails on all nodes.
    target: membership.members() === undefined ? undefined : readHealthAddress(flags),
    drainCordoned: flags['drain-cordoned'],
    get: httpGet(systemStreams, clock),
    passingProblem: port === 0 ? undefined : passingCheck(openSocket, port, clock),
    membership,
    sessions: context.bgpSide.bgp,
    services: caches.services,
    nodes: caches.nodes,
    recorder,
    metrics,
    clock,
    log,
  })
  return { tasks: { beforeAnnouncing: [forwarding] }, inputs: { forwarding } }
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
