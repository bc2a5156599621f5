/** Where each tool names a chart, and where it takes the chart's values. */
import { parse } from 'yaml'
import type { Running } from '../../running.ts'
import type { Values } from '../../values.ts'
import { runningImages, runningVersion } from '../difference/version.ts'
import type { ArgoApplication, ArgoSource, FluxRelease, K0sChart, K3sChart } from '../managers.ts'
import type { Manager } from '../observation.ts'
import { diffLines, onBothSides, type Sides, sidesOf } from './diff.ts'

export interface ChartChange {
  /** Such as `registry.example.com/lb/charts`. Undefined if the tool takes our chart from there already. */
  readonly repository: string | undefined
  readonly version: string
  readonly values: Sides
  readonly isPlainHttp: boolean
}

const CHART = 'metallb'
/** A new one, because other releases may use the present HelmRepository. */
const FLUX_REPOSITORY = 'metallb-ts'
/** Speakers are replaced one at a time. By default Flux gives up after 5 minutes, and k0s rolls back after 10. */
const TIMEOUT = '30m'

/** One paragraph for each file or object. */
export function chartLines({ tool, object }: Manager, running: Running, change: ChartChange): string[][] {
  switch (tool) {
    case 'Argo CD':
      return forArgoCd(object, running, change)
    case 'Flux':
      return forFlux(object, running, change)
    case 'k3s':
      return forK3s(object!, change)
    case 'k0s':
      return forK0s(object!, running, change)
    case 'parent chart':
      return forParentChart(running, change)
    default:
      return forAnyTool(running, change)
  }
}

/** Where the chart most likely comes from, for a file that this command cannot read. */
function presentChartOf(running: Running): { repository: string; version: string } {
  const { images, main } = running
  const [, version = runningVersion(running)] =
    /^metallb-(.*)/.exec(main.metadata.labels?.['helm.sh/chart'] ?? '') ?? []
  const isUpstream = images === undefined || version !== runningImages(running).tag
  return { repository: isUpstream ? 'https://metallb.github.io/metallb' : `oci://${images.registry}/charts`, version }
}

/** A source names the chart in a repository, or is the chart's own OCI repository. */
function chartSourceOf({ spec }: ArgoApplication): ArgoSource | undefined {
  const sources = spec?.sources ?? [spec?.source]
  return sources.find(one => one?.chart === CHART || /^oci:.*\/metallb$/.test(one?.repoURL ?? ''))
}

/** The values that an Application has itself. Undefined if it is not known, or takes some from elsewhere. */
export function valuesInApplication({ tool, object }: Manager): Values | undefined {
  const source = tool === 'Argo CD' && object ? chartSourceOf(object) : undefined
  if (source === undefined || source.helm?.valueFiles || source.helm?.parameters) return undefined
  return source.helm?.valuesObject ?? parse(source.helm?.values ?? '') ?? {}
}

/** Argo CD ignores `values` beside `valuesObject`, so the lines use the one that the Application has. */
function forArgoCd(application: ArgoApplication | undefined, running: Running, change: ChartChange): string[][] {
  const guessed = presentChartOf(running)
  const present: ArgoSource | undefined = application
    ? chartSourceOf(application)
    : { chart: CHART, repoURL: guessed.repository, targetRevision: guessed.version, helm: { valuesObject: {} } }
  if (present === undefined) {
    const { sourceType, sourceTypes = [sourceType] } = application!.status ?? {}
    return sourceTypes.includes('Helm') ? forParentChart(running, change) : forAnyTool(running, change)
  }
  const { repository, version, values } = change
  const { chart, path, repoURL, targetRevision, helm } = present
  const field = helm?.values !== undefined && helm.valuesObject === undefined ? 'values' : 'valuesObject'
  // Beside `chart`, Argo CD knows an OCI registry by the missing scheme.
  const newUrl = repository && (chart ? repository : `oci://${repository}/${CHART}`)
  const helmWith = (side: unknown) => (side === undefined ? undefined : { [field]: side })
  const isChanged = values.before !== undefined || values.after !== undefined
  const place = helm && isChanged ? null : undefined
  const sources = {
    before: {
      chart,
      path,
      repoURL,
      targetRevision,
      helm: (helm?.[field] ? helmWith(values.before) : undefined) ?? place,
    },
    after: { chart, path, repoURL: newUrl ?? repoURL, targetRevision: version, helm: helmWith(values.after) },
  }
  const inSpec = (source: unknown) => ({ spec: application?.spec?.sources ? { sources: [source] } : { source } })
  const title = application
    ? `In the Application ${application.metadata.name}:`
    : "In MetalLB's Application, which this command could not read. If it has helm.values, put the values there:"
  const hint = 'If the registry has a login or a port, add it to Argo CD as a repository with OCI enabled.'
  return [diffLines(title, onBothSides(sources, inSpec), 'values'), repository ? [hint] : []]
}

function forFlux(release: FluxRelease | undefined, running: Running, change: ChartChange): string[][] {
  const { repository, version, values, isPlainHttp } = change
  const { 'helm.toolkit.fluxcd.io/name': name, 'helm.toolkit.fluxcd.io/namespace': namespace } =
    running.main.metadata.labels ?? {}
  const present = release?.spec ?? { chart: { spec: { version: presentChartOf(running).version } } }
  const inRelease = (wanted: object) => {
    const { before, after } = sidesOf(present, wanted)
    const spec = {
      before: { ...Object(before), values: values.before },
      after: { ...Object(after), values: values.after },
    }
    return diffLines(
      `In the HelmRelease ${name}:`,
      onBothSides(spec, side => ({ spec: yamlOrPlace(side) })),
    )
  }
  if (repository === undefined && present.chartRef) {
    const tags = sidesOf({ ref: { tag: presentChartOf(running).version } }, { ref: { tag: version } })
    const inSpec = onBothSides(tags, spec => ({ spec }))
    return [diffLines(`In the OCIRepository ${present.chartRef.name}:`, inSpec), inRelease({})]
  }
  if (repository === undefined) return [inRelease({ chart: { spec: { version } } })]
  const source = {
    apiVersion: 'source.toolkit.fluxcd.io/v1',
    kind: 'HelmRepository',
    metadata: { name: FLUX_REPOSITORY, namespace },
    spec: { type: 'oci', url: `oci://${repository}`, insecure: isPlainHttp || undefined },
  }
  const chart = { spec: { chart: CHART, version, sourceRef: { kind: source.kind, ...source.metadata } } }
  return [
    diffLines('Beside the HelmRelease:', { before: undefined, after: source }),
    inRelease({ timeout: TIMEOUT, chartRef: undefined, chart }),
  ]
}

const yamlOrPlace = (side: unknown) => (JSON.stringify(side) === '{}' ? null : side)

/** By default k3s uninstalls a release that has failed, as after a change that the chart's Job refuses. */
function forK3s({ metadata, spec = {} }: K3sChart, change: ChartChange): string[][] {
  const { repository, version, values, isPlainHttp } = change
  const keepsFailedRelease = ['abort', 'retry'].includes(spec.failurePolicy ?? '')
  const { before, after } = sidesOf(spec, {
    ...(repository && { repo: undefined, chart: `oci://${repository}/${CHART}`, plainHTTP: isPlainHttp || undefined }),
    version,
    failurePolicy: keepsFailedRelease ? spec.failurePolicy : 'retry',
  })
  const sides = {
    before: { spec: yamlOrPlace({ ...Object(before), valuesContent: values.before }) },
    after: { spec: yamlOrPlace({ ...Object(after), valuesContent: values.after }) },
  }
  const hint = 'If kubectl explain helmchart.spec.failurePolicy does not list retry, set abort.'
  return [diffLines(`In the HelmChart ${metadata.name}:`, sides, 'valuesContent'), keepsFailedRelease ? [] : [hint]]
}

function forK0s({ spec = {} }: K0sChart, { release: name }: Running, change: ChartChange): string[][] {
  const { repository, version, values } = change
  const chartname = repository ? `oci://${repository}/${CHART}` : spec.chartName
  // k0s writes 0s into the Chart if its configuration has no timeout.
  const timeout = spec.timeout === '0s' ? undefined : spec.timeout
  const entries = {
    before: { name, chartname: spec.chartName, version: spec.version, timeout, values: values.before },
    after: { name, chartname, version, timeout: TIMEOUT, values: values.after },
  }
  const sides = onBothSides(entries, entry => ({ spec: { extensions: { helm: { charts: [entry] } } } }))
  return [diffLines("In k0s's configuration, or in the same fields of a Chart of your own:", sides, 'values')]
}

/** `field` is the one that names the repository. */
function chartEntry(field: string, running: Running, { repository, version }: ChartChange): Sides {
  const present = presentChartOf(running)
  return {
    before: { name: CHART, [field]: present.repository, version: present.version },
    after: { name: CHART, [field]: repository ? `oci://${repository}` : present.repository, version },
  }
}

function forParentChart(running: Running, change: ChartChange): string[][] {
  const chart = onBothSides(chartEntry('repository', running, change), entry => ({ dependencies: [entry] }))
  const values = onBothSides(change.values, side => (side === undefined ? undefined : { [CHART]: side }))
  return [
    diffLines('In Chart.yaml of your chart. Then run helm dependency update:', chart),
    diffLines('In its values:', values),
  ]
}

function forAnyTool(running: Running, change: ChartChange): string[][] {
  const chart = onBothSides(chartEntry('repo', running, change), entry => ({ helmCharts: [entry] }))
  return [
    diffLines('In kustomization.yaml, or wherever your tool or script names the chart:', chart),
    diffLines("In the chart's values:", change.values),
  ]
}
