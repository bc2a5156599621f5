/** Takes over an installation from upstream's manifests by applying ours, and upgrades it in later runs. */
import { warningsOf } from '../../control/configure/index.ts'
import { POD_POLICIES } from '../../control/operator/index.ts'
import { isFields } from '../../core/collections/fields.ts'
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { isFlagOn, settingOf } from '../../inspect/source/index.ts'
import { linesFor } from '../command-lines.ts'
import { type Finding, note, warning } from '../finding.ts'
import { type DeployedImages, PULL_SECRET } from '../images.ts'
import { kubectlNameOf, ofType, titleOf } from '../objects.ts'
import type { Request } from '../request.ts'
import { isComponent, isWorkload, podOf, type Running } from '../running.ts'
import { type Setting, type Values, withSettings } from '../values.ts'
import type { Change, Verb } from './change.ts'
import { checkCluster } from './checks.ts'
import { previewConfiguration } from './configuration.ts'
import { type Fit, fitToDataPlane, turnOffSettings } from './data-plane.ts'
import { checkAgentPlacement } from './difference/objects.ts'
import type { ValueVersions } from './difference/values.ts'
import { isOwn, manifestsFor, outdatedObjects } from './manifests.ts'
import type { ClusterState, Observation, Situation } from './observation.ts'
import { shortagesOf } from './room.ts'
import { lostSettings, restoredVariables } from './settings.ts'
import { DETECTION_FLAG, defaultsOfSwitch, isPartOfSwitch, needsSwitch, noticesOf, type Refusal } from './switch.ts'
import { undoSwitch, undoUpgrade } from './undo-manifests.ts'

export interface ManifestProposal {
  readonly way: 'manifests'
  readonly verb: Verb
  objectsWith(images: DeployedImages): KubeObject[]
  readonly outdated: readonly KubeObject[]
  /** The values, with the settings of the running Pods. */
  readonly values: Values
  /** Those that the manifests are made with. */
  readonly appliedValues: Values
  readonly fit: Fit
  readonly findings: readonly Finding[]
}

/** The chart's values that have a meaning for manifests too. */
const SUPPORTED_VALUES = [
  'highAvailability',
  'keepConnections.enabled',
  'avoidDeadNodes.enabled',
  'speaker.flags',
  'controller.flags',
  'acceptLoss',
]

export function proposeManifests(situation: Situation, request: Request, images: DeployedImages) {
  const isSwitch = !isOwn(situation.running!)
  if (isSwitch && !request.options.wantsSwitch) return needsSwitch('from manifests', linesFor(request, situation.place))
  return proposeObjects(situation, request, images, isSwitch)
}

/** Our manifests for this cluster, with the settings of its Pods. */
export function proposeObjects(
  situation: Situation,
  request: Request,
  images: DeployedImages,
  isSwitch: boolean,
): ManifestProposal | Refusal {
  const { state, installedValues } = situation
  const { highAvailability } = defaultsOfSwitch(situation)
  const given = isSwitch ? { highAvailability, ...situation.values } : situation.values
  const { product, options } = request
  const running = situation.running!
  const [unsupported] = unsupportedPaths(given)
  if (unsupported) return refuseValue(unsupported)

  const effective = withSettingsOfPods(given, running)
  const fit = fitToDataPlane(state, effective, installedValues)
  const values = withSettings(given, turnOffSettings(fit))
  const additions = {
    values,
    formerValues: isSwitch ? undefined : installedValues,
    pullSecret: options.wantsPullSecret ? PULL_SECRET : undefined,
    hasPolicies: POD_POLICIES.some(type => ofType(type, state.others).length > 0),
  }
  const manifestsWith = (images: DeployedImages, withoutPriority: readonly string[]) =>
    manifestsFor(product, running, { ...additions, images, withoutPriority })
  const { withoutPriority, findings } = choosePriorities(state, manifestsWith(images, []), additions.hasPolicies)
  return {
    way: 'manifests',
    verb: isSwitch ? 'take over' : 'upgrade',
    objectsWith: images => manifestsWith(images, withoutPriority),
    outdated: outdatedObjects(product, installedValues, values),
    values: effective,
    appliedValues: values,
    fit,
    findings,
  }
}

/** Our CPU request and class are left out where they would evict a Pod, or the namespace could refuse them. */
function choosePriorities(state: ClusterState, objects: readonly KubeObject[], hasPolicies: boolean) {
  const workloads = objects.filter(isWorkload)
  if (hasPolicies) return { withoutPriority: workloads.map(({ metadata }) => metadata.name), findings: [] }
  const shortages = shortagesOf(
    state,
    workloads.map(workload => ({ workload, pod: podOf(workload) })),
  )
  return {
    withoutPriority: shortages.map(({ workload }) => workload.metadata.name),
    findings: shortages.map(({ workload, reason }) =>
      note(`${titleOf(workload)} gets no CPU request from this command, so that no Pod is evicted: it ${reason}`),
    ),
  }
}

export function manifestChange(observation: Observation, request: Request, proposal: ManifestProposal): Change {
  const { situation, trial } = observation
  const { verb, values, outdated, fit } = proposal
  const { objects } = trial
  const isSwitch = verb === 'take over'
  const decision = previewConfiguration(situation, request.product, objects, { consent: values.acceptLoss })
  return {
    verb,
    target: `the manifests of ${situation.running!.bgpMode} mode`,
    isPartOfSwitch: isPartOfSwitch(situation, request),
    values: versionsOf(situation, proposal.appliedValues),
    objects,
    edits: outdated.map(object => `delete ${titleOf(object)}`),
    acceptedLosses: decision.accepted,
    findings: [
      ...checkCluster({
        ...situation.state,
        services: situation.jobObjects.services,
        values,
        configuration: [],
        stored: decision.stored,
        dataPlane: fit.dataPlane,
      }),
      ...proposal.findings,
      ...lostSettings(observation, isSwitch),
      ...restoredVariables(observation),
      ...checkAgentPlacement(situation.running!),
      ...fit.findings,
      ...warningsOf(decision).map(warning),
      ...noticesOf(situation, values, verb),
    ],
    undo: isPartOfSwitch(situation, request) ? undoSwitch(observation, request) : undoUpgrade(observation, request),
    actionWith: images => ({
      program: 'kubectl',
      deletions: outdated.map(kubectlNameOf),
      objects: proposal.objectsWith(images),
    }),
  }
}

/** Flags have no record but the Pods, and `acceptLoss` has none at all. */
function versionsOf({ running, installedValues }: Situation, { acceptLoss: _, ...wanted }: Values): ValueVersions {
  const presentFlags = (['controller', 'speaker'] as const).flatMap(component => {
    const pod = podOf(running!.workloads.find(workload => isComponent(workload, component))!)
    return Object.entries(wanted[component]?.flags ?? {}).flatMap(([name, value]): Setting[] => {
      const text = settingOf(pod, name)
      // A flag is text, and a value may be a number.
      const present = text === String(value) ? (value as Setting[1]) : text
      return present === undefined ? [] : [[`${component}.flags.${name}`, present]]
    })
  })
  const given = withSettings(installedValues, presentFlags)
  return { given, effective: { highAvailability: false, ...given }, wanted }
}

function unsupportedPaths(values: object, prefix = ''): string[] {
  return Object.entries(values).flatMap(([name, value]) => {
    const path = prefix + name
    if (SUPPORTED_VALUES.includes(path)) return []
    return isFields(value) ? unsupportedPaths(value, `${path}.`) : [path]
  })
}

function refuseValue(path: string): Refusal {
  const message =
    `MetalLB was installed from manifests, so the value ${path} does not apply, ` +
    `only ${SUPPORTED_VALUES.join(', ')}. ` +
    'Change pools and other settings with kubectl: this command keeps them, or names them in its plan.'
  return { way: 'refusal', message }
}

/** Adds the settings that the checks need. */
function withSettingsOfPods(values: Values, { main, workloads }: Running): Values {
  const speaker = podOf(main)
  const controller = podOf(workloads.find(workload => isComponent(workload, 'controller'))!)
  return {
    ...values,
    loadBalancerClass: settingOf(speaker, 'lb-class'),
    speaker: {
      ignoreExcludeLB: isFlagOn(speaker, 'ignore-exclude-lb'),
      flags: { [DETECTION_FLAG]: settingOf(speaker, DETECTION_FLAG), ...values.speaker?.flags },
    },
    controller: {
      tolerations: controller.spec?.tolerations,
      flags: { 'no-fail-back': settingOf(controller, 'no-fail-back'), ...values.controller?.flags },
    },
  }
}
