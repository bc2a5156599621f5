/** What a switch from another installation has in common for Helm and for manifests. */
import { bgpPeers } from '../../api/index.ts'
import { MAX_PAUSE_MS } from '../../core/announcement/index.ts'
import { adviceOnUnusedFrr } from '../../inspect/status/index.ts'
import type { CommandLines } from '../command-lines.ts'
import { type Finding, failure, note } from '../finding.ts'
import { ofType } from '../objects.ts'
import type { Request } from '../request.ts'
import type { Values } from '../values.ts'
import type { Situation, Validation } from './observation.ts'

export const DETECTION_FLAG = 'failure-detection-time'

export interface Availability {
  readonly findings: readonly Finding[]
  /** The arguments of a later run that turns high availability on. Empty unless this is a switch without it. */
  readonly laterArgs: readonly string[]
}

/** A switch keeps upstream's behavior unless the user asks for high availability. */
export function availabilityOf(values: Values, isSwitch: boolean): Availability {
  const chosen = values.speaker?.flags?.[DETECTION_FLAG]
  const findings = chosen ? [noteOnDetection(String(chosen))] : []
  if (values.highAvailability || !isSwitch) return { findings, laterArgs: [] }
  findings.push(note('the switch does not turn on high availability. The last lines print the command that does'))
  return { findings, laterArgs: ['--set', 'highAvailability=true'] }
}

function noteOnDetection(time: string): Finding {
  return note(
    `speaker.flags.${DETECTION_FLAG} moves every address after ${time} of silence. Without that value, ` +
      `addresses move within a second where that loses nothing, and else after ${MAX_PAUSE_MS / 1000} s`,
  )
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
