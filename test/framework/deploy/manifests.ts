/** Parses and checks the output of `kubectl kustomize` and `helm template`. */
import assert from 'node:assert/strict'
import { parseAllDocuments } from 'yaml'

export type Labels = Readonly<Record<string, string>>

export interface Container {
  readonly name: string
  readonly image: string
  readonly args?: readonly string[]
  readonly env?: readonly { readonly name: string; readonly value?: string }[]
  readonly ports?: readonly { readonly name: string; readonly containerPort: number }[]
}

interface Endpoint {
  readonly port: string
}

/** The fields that tests read, of any kind. */
export interface Manifest {
  readonly apiVersion: string
  readonly kind: string
  readonly metadata: {
    readonly name: string
    readonly namespace?: string
    readonly labels?: Labels
    readonly annotations?: Labels
  }
  readonly spec?: {
    readonly template?: {
      readonly metadata: { readonly labels: Labels; readonly annotations?: Labels }
      readonly spec: { readonly containers: readonly Container[] }
    }
    readonly selector?: { readonly matchLabels?: Labels }
    readonly ports?: readonly { readonly name: string; readonly targetPort: string | number }[]
    readonly endpoints?: readonly Endpoint[]
    readonly podMetricsEndpoints?: readonly Endpoint[]
  }
}

export function parseManifests(text: string): Manifest[] {
  const objects = parseAllDocuments(text).map(document => document.toJS({ maxAliasCount: -1 }))
  return objects.filter(object => object !== null)
}

export function containerOf(objects: readonly Manifest[], workload: string, name: string): Container {
  const found = objects.find(
    ({ kind, metadata }) => /^(Deployment|DaemonSet)$/.test(kind) && metadata.name === workload,
  )
  const container = found?.spec?.template?.spec.containers.find(one => one.name === name)
  assert.ok(container, `${workload} has no container ${name}`)
  return container
}

const isSelected = (selector: Labels, labels: Labels = {}) =>
  Object.entries(selector).every(([name, value]) => labels[name] === value)

/** Fails if a ServiceMonitor or PodMonitor selects no pods with its port. Returns the number of monitored ports. */
export function checkMonitors(objects: readonly Manifest[]): number {
  let ports = 0
  for (const { kind, metadata, spec } of objects) {
    if (kind !== 'ServiceMonitor' && kind !== 'PodMonitor') continue
    const selector = spec!.selector!.matchLabels!
    const havePort = kind === 'PodMonitor' ? podsHave : servicesHave
    for (const { port } of spec!.endpoints ?? spec!.podMetricsEndpoints!) {
      assert.ok(havePort(objects, selector, port), `${kind} ${metadata.name} finds no port ${port}`)
      ports++
    }
  }
  return ports
}

function servicesHave(objects: readonly Manifest[], selector: Labels, name: string): boolean {
  return objects.some(({ kind, metadata, spec }) => {
    const port = spec?.ports?.find(candidate => candidate.name === name)
    if (kind !== 'Service' || port === undefined || !isSelected(selector, metadata.labels)) return false
    return podsHave(objects, spec!.selector as Labels, port.targetPort)
  })
}

function podsHave(objects: readonly Manifest[], selector: Labels, port: string | number): boolean {
  return objects.some(({ spec }) => {
    if (spec?.template === undefined || !isSelected(selector, spec.template.metadata.labels)) return false
    const ports = spec.template.spec.containers.flatMap(container => container.ports ?? [])
    return ports.some(({ name, containerPort }) => name === port || containerPort === port)
  })
}
