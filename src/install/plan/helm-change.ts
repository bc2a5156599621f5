/** Installs, upgrades or takes over a Helm release. */
import { formatEdit, warningsOf } from '../../control/configure/index.ts'
import { type CommandLines, linesFor } from '../command-lines.ts'
import { type Finding, warning } from '../finding.ts'
import { imageArgs, pullSecretArgs } from '../images.ts'
import type { Request } from '../request.ts'
import { type Defaults, defaultSettings, noLayer2Settings, type Setting, setArgs, type Values } from '../values.ts'
import type { Change, Verb } from './change.ts'
import { checkCluster } from './checks.ts'
import { entriesOf, previewConfiguration } from './configuration.ts'
import { type Fit, fitToDataPlane, turnOffSettings } from './data-plane.ts'
import type { Installed, Observation, Situation } from './observation.ts'
import { type Availability, availabilityOf, detectionSetting, needsSwitch, type Refusal } from './switch.ts'

export interface HelmProposal {
  readonly way: 'helm'
  readonly verb: Verb
  /** What this command sets beside the user's values. */
  readonly settings: readonly Setting[]
  /** Those and the user's, but not those of the images. */
  readonly valueArgs: readonly string[]
  readonly values: Values
  readonly availability: Availability
  readonly fit: Fit
}

const NEW_RELEASE = { highAvailability: true, bgpMode: 'native' }

const targetOf = ({ place }: Situation) => `the Helm release ${place.release}`

export function proposeHelm(situation: Situation, request: Request): HelmProposal | Refusal {
  const { running, release: installed, place } = situation
  const isSwitch = installed !== undefined && installed.images === undefined
  if (isSwitch && !request.options.wantsSwitch) return needsSwitch(targetOf(situation), linesFor(request, place))

  // A release that runs gets no node agent and no other BGP mode unless the user asks for it.
  const defaults =
    running && installed?.droppedRevision === undefined
      ? { highAvailability: false, bgpMode: running.bgpMode }
      : NEW_RELEASE
  const ownVerb = installed ? 'upgrade' : 'install'
  return proposeValues(situation, request, { verb: isSwitch ? 'take over' : ownVerb, defaults })
}

/** The values for this cluster. Without `defaults`, those that the user has not given stay the chart's. */
export function proposeValues(
  { state, installedValues, values: given }: Situation,
  { options }: Request,
  { verb, defaults }: { readonly verb: Verb; readonly defaults: Defaults | undefined },
): HelmProposal {
  const values = { highAvailability: defaults?.highAvailability, ...given }
  const availability = availabilityOf(values, verb === 'take over')
  const fit = fitToDataPlane(state, values, installedValues)
  const beforeTyped = [
    ...(defaults ? defaultSettings(given, defaults, state.nodes.length) : []),
    ...(availability.detection ? [detectionSetting(availability.detection)] : []),
  ]
  const afterTyped = [...noLayer2Settings(values), ...turnOffSettings(fit)]
  const valueArgs = [
    ...setArgs(beforeTyped),
    ...options.valueArgs,
    ...setArgs(afterTyped),
    ...(options.wantsPullSecret ? pullSecretArgs(values) : []),
  ]
  return { way: 'helm', verb, settings: [...beforeTyped, ...afterTyped], valueArgs, values, availability, fit }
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
