/** Installs, upgrades or takes over a Helm release. */
import { formatEdit, warningsOf } from '../../src/control/configure/index.ts'
import type { Change, Situation } from './change.ts'
import { checkCluster, type Finding, warning } from './checks.ts'
import type { Cluster } from './cluster.ts'
import { entriesOf, previewConfiguration, requireAddresses } from './configuration.ts'
import { fitToDataPlane } from './data-plane.ts'
import { defaultArgs, mergeValues, noLayer2Args, renderChart, upgradeArgs } from './helm.ts'
import { type DeployedImages, imageArgs } from './images.ts'
import { type Installed, installedRelease, isSubchart } from './installed.ts'
import { leftAlone } from './left-alone.ts'
import { pullSecretArgs } from './pull-secret.ts'
import { availabilityOf, detectionArgs, needsSwitch } from './switch.ts'

const NEW_RELEASE = { highAvailability: true, bgpMode: 'native' }

export async function helmChange(situation: Situation): Promise<Change> {
  const { cluster, state, running, options } = situation
  const target = `the Helm release ${cluster.release}`
  const installed = await installedRelease(cluster)
  const registry = options.registry ?? installed?.images?.registry
  const isSwitch = installed !== undefined && installed.images === undefined
  if (running && installed === undefined) throw await leftAlone(`Helm does not find ${target}`, situation, running)
  if (running && isSwitch && (await isSubchart(cluster)))
    throw await leftAlone(`MetalLB is a part of another chart in ${target}`, situation, running)
  if (isSwitch && !options.wantsSwitch) throw needsSwitch(target)

  const given = await mergeValues(installed?.values ?? {}, options.valueArgs)
  // A release that runs gets no node agent and no other BGP mode unless the user asks for it.
  const defaults =
    running && installed?.droppedRevision === undefined
      ? { highAvailability: false, bgpMode: running.bgpMode }
      : NEW_RELEASE
  const values = { highAvailability: defaults.highAvailability, ...given }
  const availability = availabilityOf(values, isSwitch)
  const fit = await fitToDataPlane(cluster, state, values, installed?.values)
  const valueArgs = [
    ...defaultArgs(given, defaults, state.nodes.length),
    ...(availability.detection ? detectionArgs(availability.detection) : []),
    ...options.valueArgs,
    ...noLayer2Args(values),
    ...fit.args,
    ...(options.wantsPullSecret ? pullSecretArgs(values) : []),
  ]
  const argsWith = (images: DeployedImages) => [...valueArgs, ...imageArgs(images)]
  const objects = await renderChart(cluster, installed?.values, argsWith({ registry, tag: 'TAG' }))
  const { hasAddresses } = options
  const decision = await previewConfiguration(cluster, state, objects, { consent: values.acceptLoss, hasAddresses })
  const configuration = entriesOf(objects).wanted
  const verb = installed ? 'upgrade' : 'install'
  return {
    verb: isSwitch ? 'take over' : verb,
    target,
    installedImages: installed?.images,
    objects,
    edits: decision.edits.map(formatEdit),
    acceptedLosses: decision.accepted,
    findings: [
      ...checkCluster({ ...state, values, configuration, stored: decision.stored, dataPlane: fit.dataPlane }),
      ...fit.findings,
      ...checkRelease(cluster, installed),
      ...warningsOf(decision).map(warning),
      ...availability.findings,
    ],
    undo: isSwitch ? [await rollbackLine(cluster, installed)] : [],
    highAvailabilityArgs: availability.laterArgs,
    commandLine: images => cluster.lineOf('helm', upgradeArgs(cluster, argsWith(images))),
    async apply(images) {
      const output = await cluster.helm(upgradeArgs(cluster, argsWith(images)))
      if (hasAddresses && values.addresses?.length) await requireAddresses(cluster, values.addresses)
      return notesIn(output)
    },
  }
}

/**
 * Until 0.14, upstream's chart has a placeholder in a CRD's caBundle, which the controller overwrites. Helm 4 stops at
 * that conflict if it applies the release on the server, and otherwise refuses the flag that overrides it.
 */
async function rollbackLine(cluster: Cluster, { revision }: Installed): Promise<string> {
  const { applyMethod } = JSON.parse(await cluster.helm(['get', 'metadata', cluster.release, '--output=json']))
  const flags = applyMethod === 'ssa' ? ['--force-conflicts'] : []
  return cluster.lineOf('helm', ['rollback', cluster.release, String(revision), ...flags])
}

function* checkRelease(cluster: Cluster, installed: Installed | undefined): Iterable<Finding> {
  if (installed?.droppedRevision !== undefined) {
    const args = ['get', 'values', cluster.release, `--revision=${installed.droppedRevision}`, '--output=yaml']
    yield warning(
      'a helm upgrade has dropped the values of the last run. ' +
        `To restore them, give this output to -f: ${cluster.lineOf('helm', args)}`,
    )
  }
}

/** They warn of misspelt values. Their first advice is left out, because this command waits and checks by itself. */
function notesIn(output: string): string {
  return (output.split('NOTES:')[1] ?? '').replace(/^MetalLB is installed.*\n(\n {2}.*)+/m, '').trim()
}
