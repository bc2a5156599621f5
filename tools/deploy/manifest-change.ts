/** Takes over an installation from upstream's manifests by applying ours, and upgrades it in later runs. */
import { WEBHOOK_CONFIGURATION } from '../../src/api/index.ts'
import { warningsOf } from '../../src/control/configure/index.ts'
import { isFields } from '../../src/core/collections/fields.ts'
import type { KubeObject } from '../../src/core/kubernetes/object.ts'
import { isFlagOn, settingOf } from '../../src/inspect/source/index.ts'
import type { Change, Situation } from './change.ts'
import { checkCluster, warning } from './checks.ts'
import type { Cluster } from './cluster.ts'
import { previewConfiguration } from './configuration.ts'
import { fitToDataPlane } from './data-plane.ts'
import { mergeValues, type Values } from './helm.ts'
import { extrasFor } from './high-availability.ts'
import type { DeployedImages } from './images.ts'
import { leftAlone } from './left-alone.ts'
import { isOwn, manifestsFor, obstacleIn, outdatedObjects, storedValues } from './manifests.ts'
import { requireProgram } from './programs.ts'
import { PULL_SECRET } from './pull-secret.ts'
import { isComponent, podOf, type Running } from './running.ts'
import { availabilityOf, DETECTION_FLAG, needsSwitch } from './switch.ts'

/** The chart's values that have a meaning for manifests too. */
const SUPPORTED_VALUES = [
  'highAvailability',
  'keepConnections.enabled',
  'avoidDeadNodes.enabled',
  'speaker.flags',
  'controller.flags',
  'acceptLoss',
]

export async function manifestChange(situation: Situation, running: Running): Promise<Change> {
  const { cluster, state, options } = situation
  const obstacle = obstacleIn(running)
  if (obstacle)
    throw await leftAlone(`MetalLB was installed from manifests of your own (${obstacle})`, situation, running)
  const isSwitch = !isOwn(running)
  if (isSwitch && !options.wantsSwitch) throw needsSwitch('from manifests')

  const installed = storedValues(running)
  const given = await withArgs(installed, options.valueArgs)
  requireSupported(given)
  const effective = withSettingsOfPods(given, running)
  const availability = availabilityOf(effective, isSwitch)
  const fit = await fitToDataPlane(cluster, state, effective, installed)
  const additions = {
    values: await withArgs(withDetection(given, availability.detection), fit.args),
    pullSecret: options.wantsPullSecret ? PULL_SECRET : undefined,
    nodeCount: state.nodes.length,
    hasPodPolicies: await cluster.hasPodPolicies(),
  }
  const objectsWith = (images: DeployedImages) => manifestsFor(running, { ...additions, images })
  const objects = objectsWith({ registry: options.registry ?? running.images?.registry, tag: 'TAG' })
  const outdated = outdatedObjects(running, additions.values)
  const decision = await previewConfiguration(cluster, state, objects, { consent: given.acceptLoss })
  await apply(cluster, objects, '--dry-run=server')
  return {
    verb: isSwitch ? 'take over' : 'upgrade',
    target: `the manifests of ${running.bgpMode} mode`,
    installedImages: running.images,
    objects,
    edits: outdated.map(({ kind, metadata }) => `delete ${kind} ${metadata.name}`),
    acceptedLosses: decision.accepted,
    findings: [
      ...checkCluster({
        ...state,
        values: effective,
        configuration: [],
        stored: decision.stored,
        dataPlane: fit.dataPlane,
      }),
      ...fit.findings,
      ...warningsOf(decision).map(warning),
      ...availability.findings,
    ],
    undo: isSwitch ? await undoLines(cluster, running) : [],
    highAvailabilityArgs: availability.laterArgs,
    async apply(images) {
      if (outdated.length > 0) await cluster.kubectl(deletionOf(outdated.map(nameOf)))
      await apply(cluster, objectsWith(images))
      return ''
    },
  }
}

/** As in the user's own kubectl apply, this removes the fields that only the former manifests had. */
function apply(cluster: Cluster, items: readonly KubeObject[], ...flags: string[]): Promise<string> {
  const input = JSON.stringify({ apiVersion: 'v1', kind: 'List', items })
  return cluster.kubectl(['apply', '--filename=-', ...flags], { input })
}

const nameOf = ({ kind = '', metadata }: KubeObject) => `${kind.toLowerCase()}/${metadata.name}`
const deletionOf = (names: readonly string[]) => ['delete', '--ignore-not-found', ...names]

/** Helm reads the arguments, so that they mean the same as for a release. */
async function withArgs(values: Values, args: readonly string[]): Promise<Values> {
  if (args.length === 0) return values
  await requireProgram('helm')
  return mergeValues(values, args)
}

function withDetection(values: Values, time: string | undefined): Values {
  if (time === undefined) return values
  return { ...values, speaker: { flags: { ...values.speaker?.flags, [DETECTION_FLAG]: time } } }
}

function requireSupported(values: object, prefix = ''): void {
  for (const [name, value] of Object.entries(values)) {
    const path = prefix + name
    if (SUPPORTED_VALUES.includes(path)) continue
    if (!isFields(value))
      throw new Error(
        `MetalLB was installed from manifests, so the value ${path} does not apply, ` +
          `only ${SUPPORTED_VALUES.join(', ')}. ` +
          'Change pools and other settings with kubectl: this command keeps them.',
      )
    requireSupported(value, `${path}.`)
  }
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

/**
 * Upstream has no leader election, so two of its controllers could assign the same address. Our webhook configuration
 * goes if the former release had its own under another name, because upstream would not renew the caBundle of ours.
 */
async function undoLines(cluster: Cluster, { bgpMode }: Running): Promise<string[]> {
  const kubectl = (...args: string[]) => cluster.lineOf('kubectl', args)
  const hasOtherName = (await cluster.formerWebhooks()).length > 0
  const { objects } = extrasFor({ highAvailability: true })
  const added = [
    'poddisruptionbudget/controller',
    ...objects.filter(({ kind }) => kind === 'DaemonSet' || kind === 'ClusterRoleBinding').map(nameOf),
    ...(hasOtherName ? [`validatingwebhookconfiguration/${WEBHOOK_CONFIGURATION}`] : []),
  ]
  return [
    kubectl('scale', 'deployment/controller', '--replicas=1'),
    kubectl(...deletionOf(added)),
    `${kubectl('apply', '-f', `metallb-${bgpMode}.yaml`)} # your former manifests, with your own changes`,
  ]
}
