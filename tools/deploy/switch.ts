/** What a switch from another installation has in common for Helm and for manifests. */
import { DEFAULT_DETECTION_MS, TOLERANT_DETECTION_MS } from '../../src/protocols/heartbeat/index.ts'
import { error, type Finding, note } from './checks.ts'
import type { Cluster } from './cluster.ts'
import type { Values } from './helm.ts'

export const DETECTION_FLAG = 'failure-detection-time'
const FAST = `${DEFAULT_DETECTION_MS}ms`
/** Without high availability, our faster default would break connections in pauses that upstream waits out. */
const SLOW = `${TOLERANT_DETECTION_MS / 1000}s`

export const detectionArgs = (time: string): string[] => ['--set', `speaker.flags.${DETECTION_FLAG}=${time}`]

export interface Availability {
  /** The detection time, if the switch sets one. */
  readonly detection?: string
  readonly findings: readonly Finding[]
  /** The arguments of a later run that turns high availability on. Empty unless this is a switch without it. */
  readonly laterArgs: readonly string[]
}

/** A switch keeps upstream's behavior unless the user asks for high availability. */
export function availabilityOf(values: Values, isSwitch: boolean): Availability {
  const chosen = values.speaker?.flags?.[DETECTION_FLAG]
  if (values.highAvailability && chosen === SLOW) {
    const message = `each failover takes ${SLOW}: for the fast one, add ${detectionArgs(FAST).join(' ')}`
    return { findings: [note(message)], laterArgs: [] }
  }
  if (values.highAvailability || !isSwitch) return { findings: [], laterArgs: [] }

  const turnOn = ['--set', 'highAvailability=true']
  const findings = [note('the switch does not turn on high availability. The last lines print the command that does')]
  if (chosen !== undefined) return { findings, laterArgs: turnOn }
  findings.push(note(`until then a failover takes ${SLOW}, so that short pauses move no address, as with upstream`))
  return { detection: SLOW, findings, laterArgs: [...turnOn, ...detectionArgs(FAST)] }
}

export function needsSwitch(what: string): Error {
  return new Error(
    `MetalLB is already installed (${what}), and not by this command. ` +
      'To take it over while Services keep their addresses, run: npm run deploy -- --switch',
  )
}

export async function validateLive(cluster: Cluster, bgpMode: string): Promise<Finding> {
  return cluster.metallbctl(['validate', '--live', `--bgp-mode=${bgpMode}`]).then(
    output => note(`the configuration in the cluster was checked:\n${output.trim()}`),
    ({ message }) => error(`the configuration in the cluster must be valid before the switch:\n${message}`),
  )
}
