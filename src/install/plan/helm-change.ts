/** Installs, upgrades or takes over a Helm release. */
import { formatEdit, warningsOf } from '../../control/configure/index.ts'
import { type CommandLines, linesFor } from '../command-lines.ts'
import { type Finding, warning } from '../finding.ts'
import { imageArgs, pullSecretArgs } from '../images.ts'
import type { Request } from '../request.ts'
import { defaultArgs, noLayer2Args, type Values } from '../values.ts'
import type { Change, Verb } from './change.ts'
import { checkCluster } from './checks.ts'
import { entriesOf, previewConfiguration } from './configuration.ts'
import { type Fit, fitToDataPlane, turnOffArgs } from './data-plane.ts'
import type { LeftAlone } from './left-alone.ts'
import type { Installed, Observation, Situation } from './observation.ts'
import { type Availability, availabilityOf, detectionArgs, needsSwitch, type Refusal } from './switch.ts'

export interface HelmProposal {
  readonly way: 'helm'
  readonly verb: Verb
  /** All but those of the images. */
  readonly valueArgs: readonly string[]
  readonly values: Values
  readonly availability: Availability
  readonly fit: Fit
}

const NEW_RELEASE = { highAvailability: true, bgpMode: 'native' }

const targetOf = ({ place }: Situation) => `the Helm release ${place.release}`

export function proposeHelm(situation: Situation, request: Request): HelmProposal | LeftAlone | Refusal {
  const { state, running, release: installed, values: given, place } = situation
  const { options } = request
  const target = targetOf(situation)
  const isSwitch = installed !== undefined && installed.images === undefined
  if (running && installed === undefined) return { way: 'left alone', reason: `Helm does not find ${target}` }
  if (running && installed?.isSubchart)
    return { way: 'left alone', reason: `MetalLB is a part of another chart in ${target}` }
  if (isSwitch && !options.wantsSwitch) return needsSwitch(target, linesFor(request, place))

  // A release that runs gets no node agent and no other BGP mode unless the user asks for it.
  const defaults =
    running && installed?.droppedRevision === undefined
      ? { highAvailability: false, bgpMode: running.bgpMode }
      : NEW_RELEASE
  const values = { highAvailability: defaults.highAvailability, ...given }
  const availability = availabilityOf(values, isSwitch)
  const fit = fitToDataPlane(state, values, installed?.values)
  const valueArgs = [
    ...defaultArgs(given, defaults, state.nodes.length),
    ...(availability.detection ? detectionArgs(availability.detection) : []),
    ...options.valueArgs,
    ...noLayer2Args(values),
    ...turnOffArgs(fit),
    ...(options.wantsPullSecret ? pullSecretArgs(values) : []),
  ]
  const ownVerb = installed ? 'upgrade' : 'install'
  return { way: 'helm', verb: isSwitch ? 'take over' : ownVerb, valueArgs, values, availability, fit }
}

export function helmChange({ situation, trial }: Observation, request: Request, proposal: HelmProposal): Change {
  const { state, place, release: installed } = situation
  const { verb, valueArgs, values, availability, fit } = proposal
  const { product } = request
  const { hasAddresses } = request.options
  const { objects } = trial
  const lines = linesFor(request, place)
  const decision = previewConfiguration(situation, product, objects, { consent: values.acceptLoss, hasAddresses })
  const configuration = entriesOf(product, objects).wanted
  // Helm would keep only ten revisions, and delete the one to which the way back from the switch leads.
  const historyArgs = installed?.hasWayBack ? ['--history-max=0'] : []
  return {
    verb,
    target: targetOf(situation),
    objects,
    edits: decision.edits.map(formatEdit),
    acceptedLosses: decision.accepted,
    findings: [
      ...checkCluster({ ...state, values, configuration, stored: decision.stored, dataPlane: fit.dataPlane }),
      ...fit.findings,
      ...checkRelease(situation, lines),
      ...warningsOf(decision).map(warning),
      ...availability.findings,
    ],
    undo: [lines.of('helm', installed ? rollbackArgs(place.release, installed) : ['uninstall', place.release])],
    highAvailabilityArgs: availability.laterArgs,
    actionWith: images => ({
      program: 'helm',
      argsFor: chart => [
        ...['upgrade', '--install', place.release, chart],
        '--reset-then-reuse-values',
        ...historyArgs,
        ...valueArgs,
        ...imageArgs(images),
      ],
      addresses: hasAddresses ? (values.addresses ?? []) : [],
    }),
  }
}

/**
 * Until 0.14, upstream's chart has a placeholder in a CRD's caBundle, which the controller overwrites. Helm 4 stops at
 * that conflict if it applies the release on the server, and otherwise refuses the flag that overrides it.
 */
function rollbackArgs(release: string, { revision, isAppliedOnServer, hasWayBack }: Installed): string[] {
  const args = ['rollback', release, String(revision)]
  if (isAppliedOnServer) args.push('--force-conflicts')
  if (hasWayBack) args.push('--history-max=0')
  return args
}

function* checkRelease({ place, release }: Situation, lines: CommandLines): Iterable<Finding> {
  if (release?.droppedRevision !== undefined) {
    const args = ['get', 'values', place.release, `--revision=${release.droppedRevision}`, '--output=yaml']
    yield warning(
      'a helm upgrade has dropped the values of the last run. ' +
        `To restore them, give this output to -f: ${lines.of('helm', args)}`,
    )
  }
}
