/**
 * `--remove-backend-endpoints` beside the real API server and EndpointSlice controller. The controller manager is
 * stopped before each outage, as if it had run on the dead node.
 */
import assert from 'node:assert/strict'
import { after, before, describe, test } from 'node:test'
import { isDeepStrictEqual } from 'node:util'
import {
  configurationStates,
  type EndpointSliceResource,
  endpointSlices,
  isPodReady,
  leases,
  pods,
  SERVICE_NAME_LABEL,
  UNREACHABLE_NODES_ANNOTATION,
} from '../../../src/api/index.ts'
import {
  apply,
  configure,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE,
  rolledOut,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { applyComponent, untilCrdsAreEstablished } from '../../framework/kubernetes/installation.ts'
import { CONTROLLER_MANAGER, machine } from '../../framework/kubernetes/machine.ts'
import { until } from '../../framework/until.ts'
import { GATEWAY_API_CRDS, needsGatewayApi } from '../../framework/upstream-files.ts'
import { ingressYaml, LAYER_2, serviceYaml, WEB_CONTAINER } from '../../framework/workloads/index.ts'
import { Audit } from '../shared/audit.ts'

const LOST = 'node3'
const APPS = 'apps'
const COMPONENTS = ['fast-endpoint-removal', 'remove-backend-endpoints']
const ROLE = 'metallb-system:remove-backend-endpoints'
/** Each of these Services has a Pod of its name on the lost node. */
const COVERED = ['by-annotation', 'by-grant', 'by-grpc-route', 'by-ingress', 'by-ingress-route']
const NOT_COVERED = ['exempt', 'without-grant']
const FULL_NODE = Array.from({ length: 110 }, (_, i) => `full-${i}`)

function pod(name: string, nodeName: string, services: readonly string[]) {
  const labels = Object.fromEntries(services.map(service => [service, 'true']))
  const containers = [{ ...WEB_CONTAINER, resources: {} }]
  return { metadata: { name, namespace: APPS, labels }, spec: { nodeName, containers } }
}

const service = (name: string, spec = '') => `
apiVersion: v1
kind: Service
metadata: { name: ${name}, namespace: ${APPS} }
spec: { selector: { ${name}: 'true' }, ports: [{ port: 8080 }], ${spec} }
---`

/** The names are those of Traefik's own CRD. */
const INGRESS_ROUTE_CRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: ingressroutes.traefik.io }
spec:
  group: traefik.io
  names: { kind: IngressRoute, plural: ingressroutes }
  scope: Namespaced
  versions:
    - name: v1alpha1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }`

const ROUTES = `
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: { name: local, namespace: ${APPS} }
spec: { routes: [{ match: 'PathPrefix("/")', services: [{ name: by-ingress-route, port: 8080 }] }] }
---
apiVersion: traefik.io/v1alpha1
kind: IngressRoute
metadata: { name: foreign, namespace: default }
spec: { routes: [{ match: 'PathPrefix("/")', services: [{ namespace: ${APPS}, name: without-grant, port: 8080 }] }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: GRPCRoute
metadata: { name: local, namespace: ${APPS} }
spec: { rules: [{ backendRefs: [{ name: by-grpc-route, port: 8080 }] }] }
---
apiVersion: gateway.networking.k8s.io/v1
kind: HTTPRoute
metadata: { name: foreign, namespace: default }
spec:
  rules:
    - backendRefs:
        - { namespace: ${APPS}, name: by-grant, port: 8080 }
        - { namespace: ${APPS}, name: without-grant, port: 8080 }
---
apiVersion: gateway.networking.k8s.io/v1beta1
kind: ReferenceGrant
metadata: { name: grant, namespace: ${APPS} }
spec:
  from: [{ group: gateway.networking.k8s.io, kind: HTTPRoute, namespace: default }]
  to: [{ group: '', kind: Service, name: by-grant }]`

const inApps = (...args: string[]) => kubectl(`--namespace=${APPS}`, ...args)
const controllerLog = () => kubectl('logs', '--selector=component=controller', '--tail=-1')
const slices = () => kube.list(endpointSlices, { namespace: APPS })
const stopControllerManager = () => machine('node1').kill(CONTROLLER_MANAGER)
const startControllerManager = () => machine('node1').startMissing('kube-controller-manager')

/** Kubernetes orders the endpoints of a slice by chance. */
const endpointsIn = (all: readonly EndpointSliceResource[]) => all.map(({ endpoints }) => new Set(endpoints))

/** Waits until the lost node has a serving endpoint in exactly these Services. */
function servesOnly(services: readonly string[]): Promise<boolean> {
  const serves = ({ endpoints }: EndpointSliceResource) =>
    endpoints?.some(({ nodeName, conditions }) => nodeName === LOST && conditions?.serving)
  return until(async () => {
    const names = (await slices()).filter(serves).map(({ metadata }) => metadata.labels![SERVICE_NAME_LABEL])
    return isDeepStrictEqual(new Set(names), new Set(services))
  }, `${LOST} to serve only ${services}`)
}

function endpointsBecome(expected: readonly EndpointSliceResource[], what: string): Promise<boolean> {
  return until(async () => isDeepStrictEqual(endpointsIn(await slices()), endpointsIn(expected)), what)
}

async function report(): Promise<string | undefined> {
  const { metadata } = await kube.get(configurationStates, { namespace: NAMESPACE, name: 'speaker-node1' })
  return metadata.annotations?.[UNREACHABLE_NODES_ANNOTATION]
}

/** Both controllers survive, and compete for each write. The cordon must end, or no Pod of that node is marked. */
async function placeControllers(start: () => Promise<unknown>): Promise<void> {
  await kubectl('cordon', LOST)
  await start()
  await rolledOut()
  await kubectl('uncordon', LOST)
}

/** Without its Lease, Kubernetes would mark all Pods of the node itself, 40 to 50 s after kubelet has stopped. */
function renewLease(): Promise<unknown> {
  const spec = { renewTime: new Date().toISOString().replace('Z', '000Z') }
  return kube.patch(leases, { namespace: 'kube-node-lease', name: LOST }, { type: 'merge', body: { spec } })
}

async function loseNode(stillServing: readonly string[] = NOT_COVERED): Promise<void> {
  await stopControllerManager()
  await faults.inject('link-down', LOST)
  await servesOnly(stillServing)
}

describe('the back ends of routes', needsGatewayApi(), () => {
  const all = [...COVERED, ...NOT_COVERED]
  let audit: Audit
  let healthy: EndpointSliceResource[]
  let written: EndpointSliceResource[]

  before(async () => {
    await emptyCluster()
    await kubectl('create', 'namespace', APPS)
    await placeControllers(() => applyComponent(...COMPONENTS))
    await configure(LAYER_2 + serviceYaml('ingress', 'ingress'))
    await kube.create(pods, pod('survivor', 'node2', [...all, ...FULL_NODE, 'large']))
    for (const name of all) await kube.create(pods, pod(name, LOST, [name]))
    await apply(all.map(name => service(name, 'ipFamilyPolicy: RequireDualStack')).join(''))
    await apply(service('peers', 'clusterIP: None, publishNotReadyAddresses: true'))
    await inApps('label', 'pod', 'by-ingress', 'peers=true')
    await apply(ingressYaml('web', ['by-ingress', 'exempt', 'large'], APPS))
    await inApps('annotate', 'service', 'by-annotation', 'metallb.io/remove-endpoints=true')
    await inApps('annotate', 'service', 'exempt', 'metallb.io/remove-endpoints=false')
    await inApps('wait', '--for=condition=Ready', '--timeout=3m', 'pods', '--all')
    // The tests compare slices with this state, so each must be complete: two for each Service, with both Pods.
    const isComplete = ({ endpoints }: EndpointSliceResource) =>
      endpoints?.filter(({ conditions }) => conditions?.serving).length === 2
    await until(async () => (await slices()).filter(isComplete).length === 2 * all.length, 'complete slices')
    await servesOnly([...all, 'peers'])
    audit = new Audit()
  })

  after(async () => {
    await kubectl('delete', `--raw=/api/v1/namespaces/${APPS}/pods?gracePeriodSeconds=0`)
    await faults.repairAll()
    await startControllerManager()
  })

  test('missing CRDs of routes are no error, and both replicas notice their installation', async () => {
    const kinds = ['httproutes', 'grpcroutes', 'referencegrants', 'ingressroutes']
    assert.doesNotMatch(await controllerLog(), new RegExp(kinds.join('|')))
    await apply(INGRESS_ROUTE_CRD)
    await kubectl('apply', '--server-side', '-f', GATEWAY_API_CRDS)
    await untilCrdsAreEstablished()
    await apply(ROUTES)
    for (const kind of kinds)
      await until(() => audit.timesOf('controller', `watch ${kind}`).length >= 2, `two watches of ${kind}`)
  })

  test('only the Pods of covered Services are marked, and only conditions change in their slices', async () => {
    healthy = await slices()
    await loseNode()
    written = await slices()
    const marked = (await kube.list(pods, { namespace: APPS })).filter(one => !isPodReady(one))
    assert.deepEqual(
      marked.map(({ metadata }) => metadata.name),
      COVERED,
    )
    const changing = ['conditions', 'resourceVersion', 'generation', 'managedFields']
    const rest = (value: unknown) => JSON.stringify(value, (key, part) => (changing.includes(key) ? undefined : part))
    assert.equal(rest(written), rest(healthy))
  })

  test('a slice that is changed back is not written a second time', async () => {
    // The first renewal can come at once, so only the second one ends a whole interval.
    const reportIsRenewedTwice = async () => {
      for (let renewals = 0; renewals < 2; renewals++) {
        const last = await report()
        await until(async () => (await report()) !== last, 'the report to be renewed')
      }
    }
    await reportIsRenewedTwice() // the slower replica is done too
    for (const { metadata, endpoints } of healthy)
      await kube.patch(endpointSlices, metadata, { type: 'merge', body: { endpoints } })
    await reportIsRenewedTwice()
    assert.deepEqual(endpointsIn(await slices()), endpointsIn(healthy))
  })

  test('Kubernetes writes the same endpoints, and restores them when the node is back', async () => {
    await startControllerManager()
    await servesOnly(NOT_COVERED)
    assert.deepEqual(endpointsIn(await slices()), endpointsIn(written))
    await faults.repair('link-down', LOST)
    await endpointsBecome(healthy, 'all endpoints to return')
    await until(async () => (await report()) === undefined, 'the report to be withdrawn')
  })

  test('the endpoints return without our controller, even if Kubernetes never saw the Pods marked', async () => {
    await loseNode()
    await kubectl('scale', 'deployments,replicasets', '--all', '--replicas=0')
    await kubectl('delete', 'pods', '--selector=component=controller', '--grace-period=1')
    await faults.repair('link-down', LOST)
    await inApps('wait', '--for=condition=Ready', '--timeout=3m', 'pods', '--all')
    await startControllerManager()
    await endpointsBecome(healthy, 'all endpoints to return')
  })

  test('without the permission for IngressRoutes, each replica warns once, and the other routes count', async () => {
    assert.deepEqual(audit.denied(), [])
    const role = JSON.parse(await kubectl('get', 'clusterrole', ROLE, '--output=json'))
    const rules = role.rules.filter(({ apiGroups }: { apiGroups: string[] }) => !apiGroups.includes('traefik.io'))
    await apply(JSON.stringify({ ...role, rules }))
    await placeControllers(() => kubectl('scale', 'deployment/controller', '--replicas=2'))
    const warnings = async () =>
      (await controllerLog()).match(/ingressroutes.*working without it|working without it.*ingressroutes/g)
    await until(async () => (await warnings())?.length === 2, 'a warning of each replica')

    await loseNode([...NOT_COVERED, 'by-ingress-route'])
    await startControllerManager()
    await faults.repair('link-down', LOST)
    await endpointsBecome(healthy, 'all endpoints to return')
    await until(async () => (await report()) === undefined, 'the report to be withdrawn')
    assert.equal((await warnings())?.length, 2)
  })

  test('both replicas notice when the permission is granted', async () => {
    const granted = new Audit()
    await applyComponent(...COMPONENTS)
    await until(() => granted.timesOf('controller', 'watch ingressroutes').length >= 2, 'two watches of ingressroutes')
    audit = new Audit()
  })

  test('110 Pods leave their own Services and a common one', async t => {
    await apply([...FULL_NODE, 'large'].map(name => service(name)).join(''))
    // The test reports the status in place of kubelet, which would take minutes to start so many Pods.
    await faults.inject('kubelet-stopped', LOST)
    const renewing = setInterval(renewLease, 5000)
    t.after(() => clearInterval(renewing))
    const create = async (name: string, i: number) => {
      const { metadata } = await kube.create(pods, pod(name, LOST, [name, 'large']))
      const status = { phase: 'Running', podIP: `198.51.100.${i + 1}`, conditions: [{ type: 'Ready', status: 'True' }] }
      await kube.patch(pods, metadata, { type: 'merge', body: { status } }, 'status')
    }
    await Promise.all(FULL_NODE.map(create))
    await servesOnly([...all, 'peers', ...FULL_NODE, 'large'])
    await until(async () => {
      const large = await kube.list(endpointSlices, { labelSelector: `${SERVICE_NAME_LABEL}=large` })
      return large.flatMap(({ endpoints }) => endpoints ?? []).length > FULL_NODE.length
    }, 'all Pods to be in the common Service')

    const outage = new Audit()
    await loseNode()
    // The API server logs a request after it has answered.
    const marks = await until(() => {
      const times = outage.timesOf('controller', 'patch pods/status')
      return times.length >= FULL_NODE.length + COVERED.length && times
    }, 'the audit log to have each mark')
    const writes = outage.timesOf('controller', 'patch endpointslices')
    assert.equal(marks.length, FULL_NODE.length + COVERED.length)
    const lastMs = (times: number[]) => Math.max(...times) - Math.min(...marks)
    t.diagnostic(`from the first Pod: ${lastMs(marks)} ms to the last Pod, ${lastMs(writes)} ms to the last slice`)
    assert.deepEqual(audit.denied(), [])
  })
})
