/** Installs, upgrades or takes over a Helm release. */
import { formatEdit, warningsOf } from '../../src/control/configure/index.ts'
import type { Change, Situation } from './change.ts'
import { checkCluster, type Finding, note, warning } from './checks.ts'
import type { Cluster } from './cluster.ts'
import { entriesOf, previewJob } from './configuration.ts'
import { fitToDataPlane } from './data-plane.ts'
import { defaultArgs, mergeValues, renderChart, upgradeArgs, type Values } from './helm.ts'
import { type DeployedImages, imageArgs } from './images.ts'
import { type Installed, installedRelease, isSubchart } from './installed.ts'
import { pullSecretArgs } from './pull-secret.ts'
import { DETECTION, DETECTION_NOTE, leftAlone, needsSwitch } from './switch.ts'

const DETECTION_VALUE = `speaker.flags.${DETECTION.flag}`
const NEW_RELEASE = { highAvailability: true, bgpMode: 'native' }

export async function helmChange({ cluster, state, running, options }: Situation): Promise<Change> {
  const target = `the Helm release ${cluster.release}`
  const installed = await installedRelease(cluster)
  const registry = options.registry ?? installed?.images?.registry
  const isSwitch = installed !== undefined && installed.images === undefined
  if (running && installed === undefined) throw leftAlone(`Helm does not find ${target}`, running, registry)
  if (running && isSwitch && (await isSubchart(cluster)))
    throw leftAlone(`MetalLB is a part of another chart in ${target}`, running, registry)
  if (isSwitch && !options.wantsSwitch) throw needsSwitch(target)

  const given = await mergeValues(installed?.values ?? {}, options.valueArgs)
  // A release that runs gets no node agent and no other BGP mode unless the user asks for it.
  const defaults =
    running && installed?.droppedRevision === undefined
      ? { highAvailability: false, bgpMode: running.bgpMode }
      : NEW_RELEASE
  const values = { highAvailability: defaults.highAvailability, ...given }
  const slowsDetection = isSwitch && !values.highAvailability && values.speaker?.flags?.[DETECTION.flag] === undefined
  const fit = await fitToDataPlane(cluster, state, values, installed?.values)
  const valueArgs = [
    ...defaultArgs(given, defaults, state.nodes.length),
    ...(slowsDetection ? ['--set', `${DETECTION_VALUE}=${DETECTION.value}`] : []),
    ...options.valueArgs,
    ...fit.args,
    ...(options.wantsPullSecret ? pullSecretArgs(values) : []),
  ]
  const argsWith = (images: DeployedImages) => [...valueArgs, ...imageArgs(images)]
  const objects = await renderChart(cluster, installed?.values, argsWith({ registry, tag: 'TAG' }))
  const decision = await previewJob(cluster, objects)
  const configuration = entriesOf(objects).wanted
  const verb = installed ? 'upgrade' : 'install'
  return {
    verb: isSwitch ? 'take over' : verb,
    target,
    installedImages: installed?.images,
    objects,
    edits: decision.edits.map(formatEdit),
    findings: [
      ...checkCluster({ ...state, values, configuration, dataPlane: fit.dataPlane }),
      ...fit.findings,
      ...checkRelease(cluster, installed, values),
      ...warningsOf(decision).map(warning),
      ...(slowsDetection ? [DETECTION_NOTE] : []),
    ],
    undo: isSwitch ? [cluster.lineOf('helm', ['rollback', cluster.release, String(installed.revision)])] : [],
    commandLine: images => cluster.lineOf('helm', upgradeArgs(cluster, argsWith(images))),
    apply: async images => notesIn(await cluster.helm(upgradeArgs(cluster, argsWith(images)))),
  }
}

function* checkRelease(cluster: Cluster, installed: Installed | undefined, values: Values): Iterable<Finding> {
  if (installed?.droppedRevision !== undefined) {
    const args = ['get', 'values', cluster.release, `--revision=${installed.droppedRevision}`, '--output=yaml']
    yield warning(
      'a helm upgrade has dropped the values of the last run. ' +
        `To restore them, give this output to -f: ${cluster.lineOf('helm', args)}`,
    )
  }
  if (values.highAvailability && values.speaker?.flags?.[DETECTION.flag] === DETECTION.value)
    yield note(`each failover takes ${DETECTION.value}: for the fast one, add --set ${DETECTION_VALUE}=400ms`)
}

/** They warn of misspelt values. Their first advice is left out, because this command waits and checks by itself. */
function notesIn(output: string): string {
  return (output.split('NOTES:')[1] ?? '').replace(/^MetalLB is installed.*\n\n.*/m, '').trim()
}
