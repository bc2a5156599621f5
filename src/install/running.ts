/** Finds the MetalLB that runs in the cluster, ours or upstream's. */
import { COMPONENT_LABELS, type Component, declaresHeartbeats, type PodResource } from '../api/index.ts'
import type { KubeObject } from '../core/kubernetes/object.ts'
import { containerOf, settingOf } from '../inspect/source/index.ts'
import { type DeployedImages, deployedImages } from './images.ts'
import type { Workload } from './objects.ts'

export const NAMESPACE = 'metallb-system'

export interface Running {
  readonly namespace: string
  /** Undefined unless Helm has installed it. */
  readonly release: string | undefined
  /** The speakers, or the controller if there are none. */
  readonly main: Workload
  /** All in that namespace, also those of other programs. */
  readonly workloads: readonly Workload[]
  readonly bgpMode: string
  /** Undefined unless they have names that this command gives. */
  readonly images: DeployedImages | undefined
}

export const isWorkload = (object: KubeObject): object is Workload =>
  object.kind === 'Deployment' || object.kind === 'DaemonSet'

export const isRolling = ({ spec }: Workload): boolean => spec.updateStrategy?.type !== 'OnDelete'

export const podOf = ({ metadata, spec }: Workload): PodResource => ({ metadata, spec: spec.template.spec })

export function isComponent({ metadata: { labels = {} } }: KubeObject, component: Component | 'return-path'): boolean {
  const isMetallb =
    [labels.app, labels['app.kubernetes.io/name']].includes('metallb') ||
    /^metallb-\d/.test(labels['helm.sh/chart'] ?? '')
  return isMetallb && COMPONENT_LABELS.some(label => labels[label] === component)
}

/** Some tools remove the chart's label. The selectors of manifests have `component`, and those of a chart do not. */
export function isFromChart({ main }: Running): boolean {
  return main.metadata.labels?.['helm.sh/chart'] !== undefined || !main.spec.selector?.matchLabels?.component
}

/** Whether the Pods are those of our chart or manifests. Only our chart has the version of its programs. */
export function hasOurPods({ main }: Running): boolean {
  const { 'helm.sh/chart': chart, 'app.kubernetes.io/version': version } = main.metadata.labels ?? {}
  return declaresHeartbeats(main.spec.template.spec.containers) || chart === `metallb-${version}`
}

export function findRunning(all: readonly Workload[]): Running | undefined {
  const speakers = all.filter(workload => isComponent(workload, 'speaker'))
  const candidates = speakers.length > 0 ? speakers : all.filter(workload => isComponent(workload, 'controller'))
  if (candidates.length > 1) {
    const names = candidates.map(({ metadata }) => `${metadata.namespace}/${metadata.name}`)
    throw new Error(`MetalLB is installed more than once (${names.join(', ')}), and this command handles only one`)
  }
  const [main] = candidates
  if (main === undefined) return undefined
  const { namespace = '', annotations } = main.metadata
  const [, repository, tag] = containerOf(podOf(main))?.image?.match(/^(.*):(.*)$/) ?? []
  return {
    namespace,
    release: annotations?.['meta.helm.sh/release-name'],
    main,
    workloads: all.filter(({ metadata }) => metadata.namespace === namespace),
    bgpMode: settingOf(podOf(main), undefined, 'METALLB_BGP_TYPE') || 'native',
    images: deployedImages({ controller: { image: { repository, tag } } }),
  }
}

export interface Place {
  readonly namespace: string
  readonly release: string
}

/** Where MetalLB runs, or will be installed. */
export function placeOf(running?: Running): Place {
  // A tool that only renders the chart leaves the release's name in the selectors.
  const rendered = running?.main.spec.selector?.matchLabels?.['app.kubernetes.io/instance']
  return { namespace: running?.namespace ?? NAMESPACE, release: running?.release ?? rendered ?? 'metallb' }
}
