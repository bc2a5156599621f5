/** The lines with which users put our images into upstream's chart or manifests, and change nothing else. */
import { seeDocs } from '../../../core/text/manual.ts'
import { containerOf } from '../../../inspect/source/index.ts'
import { IMAGES, referencesOf } from '../../images.ts'
import type { Workload } from '../../objects.ts'
import { isFromChart, podOf, type Running } from '../../running.ts'
import type { Tool } from '../observation.ts'

const GUIDE = seeDocs('docs/guide/switch.md#replace-only-the-images')

/** Upstream's last release with the defaults of 0.13: FRR mode in the chart, and metrics on port 7472. */
const SUITABLE_RELEASE = '0.15.3'

interface Images {
  readonly registry: string
  readonly tag: string
}

export interface Advice {
  /** Sentences to read before the lines. */
  readonly remarks: readonly string[]
  readonly yaml: readonly string[]
}

export function adviceFor(running: Running, images: Images, tool?: Tool): Advice {
  const isTooOld = running.workloads.some(cannotRunOurImages)
  const remarks = isTooOld
    ? [`The Pods of this release cannot run our images, so these lines also move to upstream's ${SUITABLE_RELEASE}.`]
    : []
  const version = isTooOld ? SUITABLE_RELEASE : undefined
  if (tool === 'Talos') return { remarks, yaml: forTalos(kustomization(running, images, version, 'present.yaml')) }
  if (tool === 'k0s') return { remarks, yaml: forK0s(running, images, version) }
  const yaml = isFromChart(running)
    ? forChart(images, version)
    : [`# In the kustomization: ${GUIDE}`, ...kustomization(running, images, version)]
  return { remarks, yaml }
}

/**
 * Until 0.14.3, the webhook's Secret and Service had other names than our controller uses. Until 0.14.7, FRR mode
 * copied files out of the speaker's image with a shell, which ours lacks.
 */
function cannotRunOurImages(workload: Workload): boolean {
  const { initContainers = [], volumes = [] } = workload.spec.template.spec as OldPodSpec
  const { name, image } = containerOf(podOf(workload)) ?? {}
  if (name === 'controller') return volumes.some(({ secret }) => secret?.secretName === 'webhook-server-cert')
  return name === 'speaker' && initContainers.some(one => one.image === image && one.command?.[0] === '/bin/sh')
}

interface OldPodSpec {
  initContainers?: { image: string; command?: string[] }[]
  volumes?: { secret?: { secretName?: string } }[]
}

export function forOperator(images: Images): string[] {
  return [
    `# Replace the operator: ${seeDocs('docs/reference/installation.md#replace-upstreams-operator')}`,
    '# These are the images for deploy/operator/operator.yaml:',
    ...referencesOf(images),
  ]
}

function imageValues(images: Images): string[] {
  return IMAGES.map(name => `${name}: { image: { repository: ${images.registry}/${name}, tag: ${images.tag} } }`)
}

function forChart(images: Images, version: string | undefined): string[] {
  const upgrade = version ? ["# The chart's version:", `version: ${version}`, '---'] : []
  return [
    ...upgrade,
    `# In the chart's values, or under metallb in those of a parent chart: ${GUIDE}`,
    ...imageValues(images),
  ]
}

function forK0s({ release }: Running, images: Images, version: string | undefined): string[] {
  const entry = [...(version ? [`version: ${version}`] : []), 'values: |', ...indented(2, imageValues(images))]
  return ['spec:', '  extensions:', '    helm:', '      charts:', `        - name: ${release}`, ...indented(10, entry)]
}

/** `present` names the user's manifests, if no kustomization has them yet. */
function kustomization(running: Running, images: Images, version: string | undefined, present?: string): string[] {
  const file = `config/manifests/metallb-${running.bgpMode}.yaml`
  const resource = version ? `https://raw.githubusercontent.com/metallb/metallb/v${version}/${file}` : present
  const former = version ? 'quay.io/metallb' : containerOf(podOf(running.main))?.image?.replace(/\/[^/]*$/, '')
  return [
    ...(version ? ["# In place of upstream's present manifests. Make your own changes to them again."] : []),
    ...(resource ? [`resources: [${resource}]`] : []),
    'images:',
    ...IMAGES.map(
      name => `  - { name: ${former}/${name}, newName: ${images.registry}/${name}, newTag: ${images.tag} }`,
    ),
  ]
}

/** Talos takes only finished manifests. It changes objects that exist only in `talosctl upgrade-k8s`. */
export const TALOS_ENTRY: readonly string[] = [
  "# On each control plane node, replace MetalLB's entry in extraManifests or inlineManifests by this one.",
  '# Then run talosctl upgrade-k8s --to with the version of Kubernetes that runs now.',
  'cluster:',
  '  inlineManifests:',
  '    - name: metallb',
  '      contents: |',
  '        # the output of kubectl kustomize, or of helm template',
]

function forTalos(kustomizationLines: readonly string[]): string[] {
  return [
    "# Save this as kustomization.yaml, and MetalLB's manifests of the machine configuration as present.yaml.",
    ...kustomizationLines,
    '---',
    ...TALOS_ENTRY,
  ]
}

function indented(spaces: number, lines: readonly string[]): string[] {
  return lines.map(line => ' '.repeat(spaces) + line)
}
