/** Where each tool names a chart, and where it takes the chart's values. */
import type { KubeObject } from '../../../core/kubernetes/object.ts'
import type { Running } from '../../running.ts'
import type { Values } from '../../values.ts'
import type { ArgoApplication } from '../managers.ts'
import type { Manager } from '../observation.ts'
import { yamlLines } from './yaml-lines.ts'

export interface ChartChange {
  /** Such as `registry.example.com/lb/charts`. Undefined if the installation has our chart already. */
  readonly repository: string | undefined
  readonly version: string
  readonly values: Values
  readonly isPlainHttp: boolean
}

type K3sChart = KubeObject & { spec?: { failurePolicy?: string } }

const CHART = 'metallb'
/** A new one, because other releases may use the present HelmRepository. */
const FLUX_REPOSITORY = 'metallb-ts'
/** Speakers are replaced one at a time. By default Flux gives up after 5 minutes, and k0s rolls back after 10. */
const TIMEOUT = '30m'

/** YAML documents, each with a comment that says where it belongs. */
export function chartLines({ tool, object }: Manager, running: Running, change: ChartChange): string[] {
  switch (tool) {
    case 'Argo CD':
      return forArgoCd(object, change)
    case 'Flux':
      return forFlux(running, change)
    case 'k3s':
      return forK3s(object!, change)
    case 'k0s':
      return forK0s(running, change)
    case 'parent chart':
      return forParentChart(change)
    default:
      return forAnyTool(change)
  }
}

const urlOf = (repository: string | undefined) => repository && `oci://${repository}`
const chartUrlOf = (repository: string | undefined) => repository && `oci://${repository}/${CHART}`

const unlessEmpty = (values: Values) => (Object.keys(values).length > 0 ? values : undefined)
/** For a tool that takes the values as text. */
const asText = (values: Values) => unlessEmpty(values) && `${yamlLines(values).join('\n')}\n`

/** Argo CD ignores `values` beside `valuesObject`, so the lines use the one that the Application has. */
function forArgoCd(application: ArgoApplication | undefined, change: ChartChange): string[] {
  const { repository, version, values } = change
  const { source, sources } = application?.spec ?? {}
  const present = (sources ?? [source]).find(one => one?.chart === CHART)
  if (application && present === undefined) {
    const { sourceType, sourceTypes = [sourceType] } = application.status ?? {}
    return sourceTypes.includes('Helm') ? forParentChart(change) : forAnyTool(change)
  }
  const hasText = present?.helm?.values !== undefined && present.helm.valuesObject === undefined
  const helm = unlessEmpty(values) && (hasText ? { values: asText(values) } : { valuesObject: values })
  const changed = { chart: CHART, repoURL: repository, targetRevision: version, helm }
  const comments = application
    ? [`# In the Application ${application.metadata.name}${sources ? ', in the source that has this chart' : ''}:`]
    : [
        "# In MetalLB's Application, which this command could not read. If it has helm.values, put the values there.",
        `# If it names a chart of your own, change that chart's dependency instead, with the values under ${CHART}.`,
      ]
  // Argo CD knows an OCI registry by the missing scheme, but fails to parse an IP address with a port.
  if (repository)
    comments.unshift(
      '# If the registry has a login or a port, add it to Argo CD as a Helm repository with OCI enabled.',
    )
  return [...comments, ...yamlLines({ spec: sources ? { sources: [changed] } : { source: changed } })]
}

function forFlux({ main }: Running, { repository, version, values, isPlainHttp }: ChartChange): string[] {
  const labels = main.metadata.labels ?? {}
  const namespace = labels['helm.toolkit.fluxcd.io/namespace']
  const title = `# In the HelmRelease ${labels['helm.toolkit.fluxcd.io/name']}`
  if (repository === undefined)
    return [
      `${title}. If it has a chartRef, the version is the ref.tag of that OCIRepository instead:`,
      ...yamlLines({ spec: { chart: { spec: { version } }, values: unlessEmpty(values) } }),
    ]
  const source = {
    apiVersion: 'source.toolkit.fluxcd.io/v1',
    kind: 'HelmRepository',
    metadata: { name: FLUX_REPOSITORY, namespace },
    spec: { type: 'oci', url: urlOf(repository), insecure: isPlainHttp || undefined },
  }
  const sourceRef = { kind: source.kind, ...source.metadata }
  return [
    '# Add this beside the HelmRelease:',
    ...yamlLines(source),
    '---',
    `${title}. Remove its chartRef, if it has one. The timeout lets speakers be replaced one at a time:`,
    ...yamlLines({ spec: { timeout: TIMEOUT, chart: { spec: { chart: CHART, version, sourceRef } }, values } }),
  ]
}

/** By default k3s uninstalls a release that has failed, as after a change that the chart's Job refuses. */
function forK3s(chart: K3sChart, { repository, version, values, isPlainHttp }: ChartChange): string[] {
  const keepsFailedRelease = ['abort', 'retry'].includes(chart.spec?.failurePolicy ?? '')
  const spec = {
    chart: chartUrlOf(repository),
    version,
    plainHTTP: isPlainHttp || undefined,
    failurePolicy: keepsFailedRelease ? undefined : 'retry',
    valuesContent: asText(values),
  }
  return [
    `# In the HelmChart ${chart.metadata.name}${repository ? '. Remove its spec.repo' : ''}:`,
    ...(keepsFailedRelease
      ? []
      : ['# If kubectl explain helmchart.spec.failurePolicy does not list retry, set abort.']),
    ...yamlLines({ spec }),
  ]
}

function forK0s({ release }: Running, { repository, version, values }: ChartChange): string[] {
  const entry = { name: release, chartname: chartUrlOf(repository), version, timeout: TIMEOUT, values: asText(values) }
  return [
    "# In k0s's configuration. In a Chart of your own, change chartName, version, timeout and values:",
    ...yamlLines({ spec: { extensions: { helm: { charts: [entry] } } } }),
  ]
}

function forParentChart({ repository, version, values }: ChartChange): string[] {
  const dependency = [
    '# In Chart.yaml of your chart. Then run helm dependency update:',
    ...yamlLines({ dependencies: [{ name: CHART, repository: urlOf(repository), version }] }),
  ]
  if (unlessEmpty(values) === undefined) return dependency
  return [...dependency, '---', '# In its values:', ...yamlLines({ [CHART]: values })]
}

/** Such as Fleet, kustomize's helmCharts, or a script around helm template. */
function forAnyTool({ repository, version, values }: ChartChange): string[] {
  const source = ['# Where you name the chart:', ...yamlLines({ chart: chartUrlOf(repository), version })]
  return unlessEmpty(values) ? [...source, '---', '# In its values:', ...yamlLines(values)] : source
}
