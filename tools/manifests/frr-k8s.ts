/**
 * Renders the chart's frr-k8s as upstream's manifests have it. They differ from upstream's chart in names, labels and
 * details of the Pods. Ours follow each, because any change of a Pod template would reset every BGP session at a switch
 * from upstream.
 */
import { join } from 'node:path'
import { type Fields, isFields } from '../../src/core/collections/fields.ts'
import { helmTemplate, type Rendered } from './helm.ts'

interface Probe {
  httpGet: { host?: string }
  [timing: string]: unknown
}

interface Container {
  name: string
  imagePullPolicy?: string
  command: string[]
  args: string[]
  ports: Fields[]
  livenessProbe: Probe
  readinessProbe: Probe
  startupProbe: Probe
  securityContext: { capabilities: { add?: string[] } }
}

interface Workload extends Rendered {
  spec: { template: { metadata: Fields; spec: Fields & { containers: Container[] } } }
}

const VALUES = join(import.meta.dirname, 'frr-k8s-values.yaml')
const LABELS = { app: 'frr-k8s' }
const DAEMON = { 'control-plane': 'frr-k8s' }
const CLEANER = { 'control-plane': 'statuscleaner' }
const DEFAULT_CONTAINER = 'kubectl.kubernetes.io/default-container'
const COMPONENT = 'app.kubernetes.io/component'

/** The names of Roles without `-role`, and of their bindings without `-rolebinding`, by those in the chart. */
const ROLE_NAMES = new Map([
  ['frr-k8s-controller', 'frr-k8s-daemon'],
  ['frr-k8s-nodestate-cleaner', 'frr-k8s-nodestate-cleaner'],
])

export function render(template: string): Rendered[] {
  const objects = helmTemplate(`charts/frr-k8s/templates/${template}.yaml`, [`--values=${VALUES}`])
  return objects.map(object => ({ ...object, metadata: { ...object.metadata, labels: LABELS } }))
}

/** The DaemonSet and the Service for its metrics. */
export function daemon(): Rendered[] {
  const [daemonSet] = render('daemon') as [Workload]
  identify(daemonSet, 'frr-k8s-daemon', DAEMON)
  const { template } = daemonSet.spec
  template.metadata = {
    annotations: { [DEFAULT_CONTAINER]: 'frr-k8s' },
    labels: { ...LABELS, [COMPONENT]: 'frr-k8s', ...DAEMON },
  }
  template.spec.terminationGracePeriodSeconds = 10
  delete template.spec.nodeSelector
  adjustDaemonContainers(template.spec.containers)
  return [daemonSet, metricsService()]
}

function adjustDaemonContainers(containers: Container[]): void {
  const named = (wanted: string) => containers.find(({ name }) => name === wanted)!
  const [controller, frr, status] = [named('controller'), named('frr'), named('frr-status')]
  adjustGoContainer(controller)
  controller.args.unshift(...take(controller.args, arg => arg.startsWith('--metrics-bind-address=')))
  delete controller.securityContext.capabilities.add
  frr.command = ['/bin/sh', '-c', frr.command.join(' ')]
  frr.livenessProbe.periodSeconds = 5
  for (const { httpGet } of [frr.livenessProbe, frr.startupProbe]) httpGet.host = '127.0.0.1'
  named('frr-metrics').ports.push({ name: 'frr-metrics', containerPort: 7573 })
  take(status.args, arg => arg.startsWith('--poll-interval='))
  containers.push(...take(containers, ({ name }) => name === 'reloader'))
}

/** The status cleaner, and the webhook that it answers. */
export function webhook(): Rendered[] {
  const objects = render('webhook')
  const deployment = ofKind(objects, 'Deployment') as Workload
  identify(deployment, deployment.metadata.name, CLEANER)
  const { template } = deployment.spec
  template.metadata = {
    annotations: { [DEFAULT_CONTAINER]: 'frr-k8s-webhook-server' },
    labels: { app: 'frr-k8s-webhook-server', [COMPONENT]: 'statuscleaner', ...CLEANER },
  }
  delete template.spec.affinity
  const [cleaner] = template.spec.containers as [Container]
  adjustGoContainer(cleaner)
  take(cleaner.args, arg => arg.startsWith('--webhook-port='))
  specOf(ofKind(objects, 'Service')).selector = CLEANER
  return objects
}

/** For the two containers that run the image of frr-k8s. */
function adjustGoContainer(container: Container): void {
  container.imagePullPolicy = 'IfNotPresent'
  container.livenessProbe = { httpGet: container.livenessProbe.httpGet, initialDelaySeconds: 15, periodSeconds: 20 }
  container.readinessProbe = { httpGet: container.readinessProbe.httpGet, initialDelaySeconds: 5, periodSeconds: 10 }
}

/** Unlike the chart's it has a cluster IP, which cannot be removed from a Service that exists. */
function metricsService(): Rendered {
  const service = ofKind(render('service-monitor'), 'Service')
  service.metadata = { ...service.metadata, name: 'frr-k8s-metrics-service', labels: { ...LABELS, ...DAEMON } }
  service.spec = { selector: DAEMON, ports: specOf(service).ports }
  return service
}

export function monitor(): Rendered {
  const serviceMonitor = ofKind(render('service-monitor'), 'ServiceMonitor')
  serviceMonitor.metadata.name = 'frr-k8s-metrics-monitor'
  specOf(serviceMonitor).selector = { matchLabels: DAEMON }
  return serviceMonitor
}

/** The manifests have a ClusterRole of their own for checking who may read the metrics. */
export function rbac(): Rendered[] {
  const objects = render('rbac')
  const own = [ofKind(objects, 'ClusterRole'), ofKind(objects, 'ClusterRoleBinding')] as const
  const reviews = take(own[0].rules as { resources: string[] }[], ({ resources }) => /reviews$/.test(resources.join()))
  const proxy = [{ ...own[0], rules: reviews }, own[1]]
  return [
    ...objects.map(object => withRoleName(object, ROLE_NAMES.get(object.metadata.name))),
    ...proxy.map(object => withRoleName(object, 'frr-k8s-proxy')),
  ]
}

function withRoleName(object: Rendered, name: string | undefined): Rendered {
  if (name === undefined) return object
  const { metadata, roleRef } = object
  if (!isFields(roleRef)) return { ...object, metadata: { ...metadata, name: `${name}-role` } }
  return {
    ...object,
    metadata: { ...metadata, name: `${name}-rolebinding` },
    roleRef: { ...roleRef, name: `${name}-role` },
  }
}

function identify(workload: Workload, name: string, selector: Record<string, string>): void {
  workload.metadata = { ...workload.metadata, name, labels: { ...LABELS, ...selector } }
  specOf(workload).selector = { matchLabels: selector }
}

/** Removes the matching items from the list, and returns them. */
function take<T>(list: T[], matches: (item: T) => boolean): T[] {
  const taken = list.filter(matches)
  for (const item of taken) list.splice(list.indexOf(item), 1)
  return taken
}

const ofKind = (objects: readonly Rendered[], wanted: string) => objects.find(({ kind }) => kind === wanted)!
const specOf = (object: Rendered) => object.spec as Fields
