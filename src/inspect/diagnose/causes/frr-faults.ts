/** Says why FRR lacks a neighbor or a route that the speaker has given to it, and where to look. */
import { configurationName } from '../../../control/speaker/frr-k8s/index.ts'
import { shortList } from '../../../core/text/words.ts'
import type { FrrAddition, Withheld } from '../evidence.ts'
import type { Fault } from '../finding.ts'
import { isBfdReset } from '../foreign/frr.ts'
import { neighborAddress, type Session } from './sessions.ts'

/** The objects by which users add to FRR's configuration in frr-k8s mode. Undefined if there is none. */
export function namesOf(additions: readonly FrrAddition[] = []): string | undefined {
  return additions.length === 0 ? undefined : `FRRConfiguration ${shortList(additions.map(({ key }) => key))}`
}

/** Where users add lines to FRR's configuration. Undefined if it is known that they have not. */
export function addedLines({ mode, additions }: Session): string | undefined {
  if (mode === 'frr') return 'the ConfigMap bgpextras'
  if (additions === undefined) return 'spec.raw of your FRRConfigurations'
  const names = namesOf(additions.filter(({ isRaw }) => isRaw))
  return names && `spec.raw of ${names}`
}

/** `what` is missing in the configuration that FRR runs. */
export function notApplied(what: string, session: Session): Fault {
  const { node, mode } = session
  const lines = addedLines(session)
  const removed = lines === undefined ? '' : `; or correct ${lines}, which may not load or may remove it`
  const source = mode === 'frr' ? 'the speaker has written' : `FRRConfiguration ${configurationName(node)} has`
  const containers = mode === 'frr' ? 'container reloader' : 'containers controller and reloader of frr-k8s'
  return {
    cause: `FRR does not have ${what}, although ${source} it`,
    fix: `if that lasts, read the log of the ${containers} on ${node}, and restart the Pod${removed}`,
  }
}

export function whyWithheld({ prefix, reason }: Withheld, session: Session): Fault {
  const { node, address } = session
  if (reason === 'notConfigured') return notApplied('the route', session)
  if (reason === 'familyRefused') {
    const family = prefix.includes(':') ? 'IPv6' : 'IPv4'
    return {
      cause: `the router has not enabled ${family} unicast for the session`,
      fix: `on the router, activate ${family} unicast for the neighbor ${neighborAddress(session)}`,
    }
  }
  const lines = addedLines(session)
  return {
    cause: `a route map or another line ${lines ? `in ${lines}` : 'of FRR'} keeps it back`,
    fix:
      `remove that from ${lines ?? "FRR's configuration"}: ` +
      `vtysh -c "show running-config" in the container frr on ${node} shows what applies to ${address}`,
  }
}

/** If the router answers nothing, BFD has only noticed that. */
export function endedByBfd({ node, why, test, spec }: Session): Fault | undefined {
  if (!isBfdReset(why) || (test?.answer !== 'open' && test?.answer !== 'closed')) return undefined
  return {
    cause: 'BFD has ended the session, although the router takes TCP connections',
    fix:
      `let UDP ${spec.ebgpMultiHop ? 4784 : 3784} pass in both directions, and keep BFD enabled on the router; ` +
      `if FRR then stays idle, run vtysh -c "clear bgp *" in its container on ${node}`,
  }
}
