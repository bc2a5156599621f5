/** The file that takes the place of upstream's manifests, and the lines that put it there. The user's patches stay. */
import {
  CONTROLLER_CLASS,
  CPU_REQUESTS,
  hasDefaultResources,
  SMALL_CPU_REQUEST,
  SPEAKER_CLASS,
  withClassAndRequest,
} from '../../../control/operator/index.ts'
import { containerOf } from '../../../inspect/source/index.ts'
import { type DeployedImages, IMAGES, PULL_SECRET } from '../../images.ts'
import { isSameObject, type Workload } from '../../objects.ts'
import type { Product } from '../../request.ts'
import { hasOurPods, isWorkload, podOf, type Running } from '../../running.ts'
import { runningImages, runningVersion } from '../difference/version.ts'
import { AGENT, extrasFor, flagNameOf } from '../high-availability.ts'
import { keepPlacement } from '../keep.ts'
import type { ManifestProposal } from '../manifest-change.ts'
import { isOurProgram, setImages, withFlags } from '../manifests.ts'
import type { Situation } from '../observation.ts'
import { diffLines, yamlOf } from './diff.ts'

export const MANIFEST_FILE = 'metallb-ts.yaml'

const argsOf = (workload: Workload) => containerOf(podOf(workload))!.args ?? []

/** Our manifests for this cluster. They have no setting of the running Pods that a patch of the user's supplies. */
export function fileObjects(product: Product, running: Running, change: ManifestProposal, images: DeployedImages) {
  const { objects: added, args } = extrasFor(product, change.appliedValues)
  const objects = [...product.manifests(running.bgpMode), ...added]
  const withPatches = change.objectsWith(images).filter(isWorkload)
  for (const ours of objects.filter(isWorkload).filter(({ metadata }) => isOurProgram(metadata.name))) {
    const { name } = ours.metadata
    const patched = withPatches.find(workload => isSameObject(workload, ours))!
    const { priorityClassName = '', imagePullSecrets = [] } = patched.spec.template.spec
    // No patch names the node agent yet, and it must run where the speakers do.
    if (name === AGENT) keepPlacement(ours, running.main)
    else {
      const { flags } = change.appliedValues[name as 'controller' | 'speaker'] ?? {}
      containerOf(podOf(ours))!.args = withFlags([...argsOf(ours), ...(args[name] ?? [])], flags)
    }
    // The plan has chosen our class only where the nodes have room for the request.
    const hasOurClass = [CONTROLLER_CLASS, SPEAKER_CLASS].includes(priorityClassName)
    const planned = containerOf(podOf(patched))
    const { requests } = planned?.resources ?? {}
    // The file of an earlier release gave speakers the small request too, and a larger one may not fit.
    const request = requests?.cpu === SMALL_CPU_REQUEST ? SMALL_CPU_REQUEST : CPU_REQUESTS[name]
    const cpu = hasOurClass && requests?.cpu !== undefined ? request : undefined
    const own = {
      priorityClassName: hasOurClass || name === AGENT ? priorityClassName : undefined,
      // The plan has left out the manifests' resources beside the user's own, a CPU request or a policy.
      resources: hasDefaultResources(planned) ? containerOf(podOf(ours))!.resources : undefined,
    }
    ours.spec.template = withClassAndRequest(ours.spec.template, name, own, cpu)
    setImages(ours, images, imagePullSecrets.find(secret => secret.name === PULL_SECRET)?.name)
  }
  return objects
}

/** What upstream's releases 0.13 to 0.16 pass to their controller and speaker. */
const UPSTREAM_ARGS = /^--port=(7472|9120) --log-level=info( --tls-min-version=VersionTLS12)?$/

/** Paragraphs. `file` has the objects of the written file. */
export function kustomizationLines({ running, typedValues }: Situation, file: readonly Workload[]): string[][] {
  const { bgpMode, workloads } = running!
  const isSwitch = !hasOurPods(running!)
  const patches = file.flatMap(ours => {
    const { name } = ours.metadata
    const live = workloads.find(workload => isSameObject(workload, ours))
    if (live === undefined || !IMAGES.includes(name)) return []
    // A patch that sets the arguments replaces the whole list, so ours must be added after it.
    const ownNames = ['--log-level', ...argsOf(live).map(flagNameOf)]
    const isMissing = (arg: string) =>
      arg.startsWith('--port=') ? !argsOf(live).includes(arg) : !ownNames.includes(flagNameOf(arg))
    const missing = isSwitch && !UPSTREAM_ARGS.test(argsOf(live).join(' ')) ? argsOf(ours).filter(isMissing) : []
    const args = withFlags(missing, typedValues[name as 'controller' | 'speaker']?.flags)
    const path = '/spec/template/spec/containers/0/args/-'
    const patch = args.map(value => `- { op: add, path: ${path}, value: ${JSON.stringify(value)} }\n`).join('')
    return args.length > 0 ? { target: { kind: ours.kind, name }, patch } : []
  })
  const release = `https://raw.githubusercontent.com/metallb/metallb/v${runningVersion(running!)}`
  const entries = {
    present: { resources: [`${release}/config/manifests/metallb-${bgpMode}.yaml`] },
    wanted: { resources: [MANIFEST_FILE] },
  }
  const renamesImages = runningImages(running!).registry !== 'quay.io/metallb'
  return [
    [
      `Copy ${MANIFEST_FILE} beside your kustomization.yaml${isSwitch ? '.' : ", over MetalLB's present manifests."}`,
      ...(isSwitch ? ["Your patches go on applying. If you have edited upstream's file, make patches of that."] : []),
      ...(renamesImages
        ? ['Remove the entries for the controller and the speaker under images, if there are any.']
        : []),
    ],
    isSwitch
      ? diffLines("In kustomization.yaml. Your entry for upstream's manifests may read otherwise:", entries)
      : [],
    patches.length > 0 ? diffLines('After your own patches:', { present: { patches: null }, wanted: { patches } }) : [],
  ]
}

export const fileText = (objects: readonly object[]): string => objects.map(yamlOf).join('---\n')
