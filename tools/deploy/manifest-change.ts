/** Takes over an installation from upstream's manifests by applying ours, and upgrades it in later runs. */
import { isFlagOn, settingOf } from '../../src/inspect/source/index.ts'
import type { Change, Situation } from './change.ts'
import { checkCluster } from './checks.ts'
import type { Cluster } from './cluster.ts'
import type { Values } from './helm.ts'
import type { DeployedImages } from './images.ts'
import { isOwn, manifestsFor, obstacleIn } from './manifests.ts'
import { PULL_SECRET } from './pull-secret.ts'
import { isComponent, podOf, type Running } from './running.ts'
import { DETECTION, DETECTION_NOTE, leftAlone, needsSwitch } from './switch.ts'

export async function manifestChange({ cluster, state, options }: Situation, running: Running): Promise<Change> {
  const registry = options.registry ?? running.images?.registry
  const obstacle = obstacleIn(running)
  if (obstacle) throw leftAlone(`MetalLB was installed from manifests of your own (${obstacle})`, running, registry)
  const isSwitch = !isOwn(running)
  if (isSwitch && !options.wantsSwitch) throw needsSwitch('from manifests')
  if (options.valueArgs.length > 0)
    throw new Error(
      'MetalLB was installed from manifests, so --addresses, --set and --values do not apply. ' +
        'Change pools and flags with kubectl: this command keeps them.',
    )

  const slowsDetection = isSwitch && settingOf(podOf(running.main), DETECTION.flag) === undefined
  const additions = {
    speakerArgs: slowsDetection ? [`--${DETECTION.flag}=${DETECTION.value}`] : [],
    pullSecret: options.wantsPullSecret ? PULL_SECRET : undefined,
    nodeCount: state.nodes.length,
  }
  const objectsWith = (images: DeployedImages) => manifestsFor(running, { ...additions, images })
  // As in the user's own kubectl apply, this removes the fields that only the former manifests had.
  const apply = (items: readonly object[], ...flags: string[]) =>
    cluster.kubectl(['apply', '--filename=-', ...flags], {
      input: JSON.stringify({ apiVersion: 'v1', kind: 'List', items }),
    })
  const objects = objectsWith({ registry, tag: 'TAG' })
  await apply(objects, '--dry-run=server')
  return {
    verb: isSwitch ? 'take over' : 'upgrade',
    target: `the manifests of ${running.bgpMode} mode`,
    installedImages: running.images,
    objects,
    edits: [],
    findings: [
      ...checkCluster({ ...state, values: asValues(running), configuration: [] }),
      ...(slowsDetection ? [DETECTION_NOTE] : []),
    ],
    undo: isSwitch ? undoLines(cluster, running) : [],
    apply: images => apply(objectsWith(images)).then(() => ''),
  }
}

/** The settings that the checks need. */
function asValues({ main, workloads }: Running): Values {
  const controller = workloads.find(workload => isComponent(workload, 'controller'))
  return {
    loadBalancerClass: settingOf(podOf(main), 'lb-class'),
    speaker: { ignoreExcludeLB: isFlagOn(podOf(main), 'ignore-exclude-lb') },
    controller: { tolerations: controller?.spec.template.spec.tolerations },
  }
}

/** Upstream has no leader election, so two of its controllers could assign the same address. */
function undoLines(cluster: Cluster, { bgpMode }: Running): string[] {
  const kubectl = (...args: string[]) => cluster.lineOf('kubectl', args)
  return [
    kubectl('scale', 'deployment/controller', '--replicas=1'),
    `${kubectl('apply', '-f', `metallb-${bgpMode}.yaml`)} # your former manifests, with your own changes`,
    kubectl('delete', '--ignore-not-found', 'poddisruptionbudget/controller'),
  ]
}
