/** What a switch from another installation has in common for Helm and for manifests. */
import { bgpPeers } from '../../api/index.ts'
import { adviceOnUnusedFrr } from '../../inspect/status/index.ts'
import { DEFAULT_DETECTION_MS, TOLERANT_DETECTION_MS } from '../../protocols/heartbeat/index.ts'
import type { CommandLines } from '../command-lines.ts'
import { type Finding, failure, note } from '../finding.ts'
import { ofType } from '../objects.ts'
import type { Request } from '../request.ts'
import { type Setting, setArgs, type Values } from '../values.ts'
import type { Situation, Validation } from './observation.ts'

export const DETECTION_FLAG = 'failure-detection-time'
const FAST = `${DEFAULT_DETECTION_MS}ms`
/** Without high availability, our faster default would break connections in pauses that upstream waits out. */
const SLOW = `${TOLERANT_DETECTION_MS / 1000}s`

export const detectionSetting = (time: string): Setting => [`speaker.flags.${DETECTION_FLAG}`, time]
const detectionArgs = (time: string) => setArgs([detectionSetting(time)])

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
  if (chosen !== undefined && chosen !== SLOW) return { findings, laterArgs: turnOn }
  findings.push(note(`until then a failover takes ${SLOW}, so that short pauses move no address, as with upstream`))
  return { detection: SLOW, findings, laterArgs: [...turnOn, ...detectionArgs(FAST)] }
}

/** Also true for the run that continues a switch after a failure, which finds the installation to be its own. */
export function isPartOfSwitch({ manager, release }: Situation, { options }: Request): boolean {
  return (
    options.wantsSwitch &&
    manager === undefined &&
    (release === undefined || release.revisionBeforeSwitch !== undefined)
  )
}

export interface Refusal {
  readonly way: 'refusal'
  readonly message: string
}

export function needsSwitch(what: string, lines: CommandLines): Refusal {
  const message =
    `MetalLB is already installed (${what}), and not by this command. ` +
    `To take it over while Services keep their addresses, run: ${lines.install(['--switch'])}`
  return { way: 'refusal', message }
}

export function checkValidation({ isValid, output }: Validation): Finding {
  return isValid
    ? note(`the configuration in the cluster was checked:\n${output}`)
    : failure('configuration', `the configuration in the cluster must be valid before the switch:\n${output}`)
}

/** The switch keeps the BGP mode, so that it changes one thing at a time. */
export function checkUnusedFrr({ state, place, jobObjects }: Situation): Finding[] {
  const advice = adviceOnUnusedFrr({
    pods: state.pods.filter(({ metadata }) => metadata.namespace === place.namespace),
    nodes: state.nodes,
    peers: ofType(bgpPeers, jobObjects.configuration),
    frrConfigurations: state.frrConfigurations,
  })
  return advice ? [note(`${advice} after the switch`)] : []
}
