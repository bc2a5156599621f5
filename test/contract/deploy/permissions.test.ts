/** Compares the API requests in the code of the daemons with the permissions in deploy/manifests/rbac.yaml. */
import assert from 'node:assert/strict'
import { globSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import { parse, parseAllDocuments } from 'yaml'
import * as api from '../../../src/api/index.ts'
import { TYPES } from '../../../src/control/controller/webhooks/endpoints.ts'
import type { ResourceType } from '../../../src/core/kubernetes/object.ts'
import type { KubeJson } from '../../../src/lab/apiserver/index.ts'
import { isAllowed, Store } from '../../../src/lab/apiserver/index.ts'
import { type Daemon, unusedPermissions } from '../../framework/deploy/granted.ts'

const NAMESPACE = 'metallb-system'
const VERBS: Readonly<Record<string, string>> = { replace: 'update' }

/** The files with API requests of both daemons, and of each. */
const BOTH = [
  'src/apps/own-pod.ts',
  'src/adapters/kube/events.ts',
  'src/adapters/http/*.ts',
  'src/control/shared/config/*.ts',
]
const CODE: Readonly<Record<Daemon, readonly string[]>> = {
  controller: [
    'src/apps/controller/**/*.ts',
    'src/adapters/kube/lease.ts',
    'src/control/controller/{services,pool-status,link-prefix,dhcp,memberlist-secret,other-hosts,owners}/*.ts',
    'src/control/{controller/certificates,controller/webhooks,shared/cluster-use}/*.ts',
  ],
  speaker: [
    'src/apps/speaker/**/*.ts',
    'src/control/speaker/{announce,bgp,dhcp,frr,frr-k8s,membership,service-status}/*.ts',
    'src/control/shared/dead-nodes/reporter.ts',
  ],
}

/** The files whose requests the controller makes only with `--fast-endpoint-removal`. */
const REMOVAL = [
  'src/apps/controller/features/dead-nodes.ts',
  'src/control/shared/dead-nodes/deletion.ts',
  'src/control/shared/dead-nodes/freshness.ts',
  'src/control/shared/dead-nodes/not-ready.ts',
  'src/control/shared/dead-nodes/slice-writer.ts',
]

const named = (type: object) => type as ResourceType
const ofGroup = (group: string, plural: string) => ({ group, plural, namespaced: false }) as ResourceType
const SERVICE_STATUSES = [api.serviceL2Statuses, api.serviceBGPStatuses].map(named)

/** The resource types for expressions that are not the name of an export of src/api, by file and expression. */
const ALIASES: Readonly<Record<string, readonly ResourceType[]>> = {
  'src/control/speaker/service-status/controller.ts this.#kind.type': SERVICE_STATUSES,
  'src/control/speaker/service-status/controller.ts type': SERVICE_STATUSES,
  'src/control/speaker/service-status/previous-owners.ts type': SERVICE_STATUSES,
  'src/control/controller/webhooks/admission.ts type': Object.values(TYPES).map(named),
  'src/control/controller/certificates/rotation.ts type': [
    api.validatingWebhookConfigurations,
    api.customResourceDefinitions,
  ].map(named),
  'src/control/shared/cluster-use/cluster-use.ts serviceCidrs': [ofGroup('networking.k8s.io', 'servicecidrs')],
  'src/adapters/http/access-review.ts type': [
    ofGroup('authentication.k8s.io', 'tokenreviews'),
    ofGroup('authorization.k8s.io', 'subjectaccessreviews'),
  ],
}

/** The names of objects for which the Roles have `resourceNames`. */
const NAMES: Readonly<Record<string, string>> = {
  validatingwebhookconfigurations: 'metallb-webhook-configuration',
  customresourcedefinitions: 'bgppeers.metallb.io',
  deployments: 'controller',
}

interface Request {
  readonly verb: string
  readonly type: ResourceType
  readonly subresource?: string
  /** Whether the request is for one namespace, not for all. */
  readonly inNamespace: boolean
  readonly from: string
}

const INFORMERS = /(?:informers|further)\.of\(([\w.#]+)(, \{\s+namespace)?/g
const CALLS = /\b(?:kube|api)\.(get|list|create|replace|patch|delete)\(([\w.#]+)(?:, ?(.*)|\))/g

const filesOf = (...patterns: string[]) =>
  globSync(patterns)
    .filter(file => !file.endsWith('.test.ts'))
    .sort()

function requestsIn(files: readonly string[]): Request[] {
  return files.flatMap(file => {
    const text = readFileSync(file, 'utf8')
    const cached = [...text.matchAll(INFORMERS)].flatMap(([, type = '', inNamespace]) =>
      ['list', 'watch'].flatMap(verb => requestsFor(file, verb, type, inNamespace !== undefined)),
    )
    const single = [...text.matchAll(CALLS)].flatMap(([, verb = '', type = '', rest]) =>
      requestsFor(
        file,
        VERBS[verb] ?? verb,
        type,
        rest !== undefined,
        rest?.includes("'status'") ? 'status' : undefined,
      ),
    )
    return [...cached, ...single]
  })
}

function requestsFor(file: string, verb: string, name: string, inNamespace: boolean, subresource?: string): Request[] {
  const known = (api as Readonly<Record<string, unknown>>)[name] as ResourceType | undefined
  const types = known === undefined ? ALIASES[`${file} ${name}`] : [known]
  assert.ok(types, `${file}: the type of ${name} is unknown, add it to ALIASES`)
  return types.map(type => ({
    verb,
    type,
    from: file,
    inNamespace: inNamespace && type.namespaced,
    ...(subresource && { subresource }),
  }))
}

/** Services and their events are in all namespaces. */
const EVERYWHERE = ['services', 'events']

function isGranted(store: Store, daemon: Daemon, { verb, type, subresource, inNamespace }: Request): boolean {
  const namespace = inNamespace && !EVERYWHERE.includes(type.plural) ? NAMESPACE : undefined
  const user = { name: `system:serviceaccount:${NAMESPACE}:${daemon}`, groups: [] }
  const attributes = { verb, group: type.group, resource: type.plural, name: NAMES[type.plural] ?? 'some' }
  return isAllowed(store, user, { ...attributes, ...(namespace && { namespace }), ...(subresource && { subresource }) })
}

const OURS = 'deploy/manifests/rbac.yaml'

/** The roles of the file, with our role bindings. */
function storeOf(file: string): Store {
  const store = new Store()
  const objects = [OURS, file].flatMap(path =>
    parseAllDocuments(readFileSync(path, 'utf8')).map(document => [path, document.toJS() as KubeJson] as const),
  )
  for (const [path, object] of objects) if (path === file || String(object.kind).endsWith('Binding')) put(store, object)
  return store
}

function put(store: Store, object: KubeJson): void {
  store.put(`rbac.authorization.k8s.io/${String(object.kind).toLowerCase()}s`, object)
}

function textOf({ verb, type: { plural }, subresource }: Request): string {
  return `${verb} ${plural}${subresource === undefined ? '' : `/${subresource}`}`
}

/** The requests of the daemon that the roles of the file do not permit, without duplicates. */
function refusedBy(file: string, daemon: Daemon): string[] {
  const requests = requestsIn(filesOf(...BOTH, ...CODE[daemon]).filter(path => !REMOVAL.includes(path)))
  assert.ok(requests.length > 25, `only ${requests.length} requests found`)
  const store = storeOf(file)
  const refused = requests.filter(request => !isGranted(store, daemon, request))
  return [...new Set(refused.map(textOf))].sort()
}

const REVIEWS = ['create subjectaccessreviews', 'create tokenreviews'] // without them nobody can read the metrics

/** The requests that fail if our images run with MetalLB's own manifests. The daemons work without each of them. */
const NOT_PERMITTED_UPSTREAM: Readonly<Record<Daemon, readonly string[]>> = {
  controller: [
    ...REVIEWS,
    ...['create', 'get', 'update'].map(verb => `${verb} leases`), // works without leader election
    ...['create', 'delete', 'list', 'patch', 'watch'].map(verb => `${verb} dhcpleases`), // only for pools with DHCP
    ...['list', 'watch'].map(verb => `${verb} servicel2statuses`), // only for --no-fail-back
    'watch nodes', // polls them instead
    'watch pods', // polls them instead
    'list servicecidrs', // uses only the cluster IPs of existing Services
  ],
  speaker: [
    ...REVIEWS,
    ...['list dhcpleases', 'watch dhcpleases', 'update dhcpleases/status'], // only for pools with DHCP
    'watch pods', // polls them instead
    ...['create', 'delete', 'list', 'patch'].map(verb => `${verb} bgpsessionstates`), // writes no BGPSessionStates
    'patch bgpsessionstates/status',
    'watch bgpsessionstates',
    'list frrnodestates',
    'watch frrnodestates', // does not report the state of frr-k8s
    // These manifests are for native mode. Those for frr-k8s mode permit it.
    ...['create', 'delete', 'list', 'update', 'watch'].map(verb => `${verb} frrconfigurations`),
  ],
}

for (const daemon of ['controller', 'speaker'] as const) {
  test(`the Roles permit every API request of the ${daemon}`, () => assert.deepEqual(refusedBy(OURS, daemon), []))

  test(`the Roles of MetalLB's own manifests permit every API request that the ${daemon} needs`, () =>
    assert.deepEqual(
      refusedBy('test/contract/deploy/upstream-rbac.yaml', daemon),
      [...NOT_PERMITTED_UPSTREAM[daemon]].sort(),
    ))
}

test('the Roles grant nothing that the code does not use, except with a reason', () => {
  const usedBy = (daemon: Daemon) => requestsIn(filesOf(...BOTH, ...CODE[daemon])).map(textOf)
  // The code has this subresource in a variable.
  const statuses = SERVICE_STATUSES.map(({ plural }) => `patch ${plural}/status`)
  const used = { controller: new Set(usedBy('controller')), speaker: new Set([...usedBy('speaker'), ...statuses]) }
  assert.deepEqual(
    unusedPermissions([OURS], account => used[account as Daemon]),
    [],
  )
})

test('the additions for fast endpoint removal permit its requests in all namespaces, and nothing else does', () => {
  const requests = requestsIn(REMOVAL).map(request => ({ ...request, inNamespace: /statuses$/.test(textOf(request)) }))
  const store = storeOf(OURS)
  const refused = (daemon: Daemon) => requests.filter(request => !isGranted(store, daemon, request)).map(textOf)
  const add = (component: string) => {
    for (const file of ['role/role.yaml', 'binding.yaml'])
      put(store, parse(readFileSync(`deploy/${component}/${file}`, 'utf8')))
  }
  const reading = (...kinds: string[]) => kinds.flatMap(kind => [`list ${kind}`, `watch ${kind}`])
  const forPods = ['get pods', 'patch pods/status', 'get daemonsets', 'get statefulsets']
  const routes = reading('ingresses', 'httproutes', 'grpcroutes', 'ingressroutes', 'referencegrants')
  const forBackends = [...routes, 'patch endpointslices']
  assert.deepEqual(new Set(refused('controller')), new Set([...reading('endpointslices'), ...forPods, ...forBackends]))
  add('fast-endpoint-removal')
  assert.deepEqual(refused('controller'), forBackends)
  add('remove-backend-endpoints')
  assert.deepEqual(refused('controller'), [])
  assert.deepEqual(new Set(refused('speaker')), new Set([...forPods, ...forBackends]))
})

test('BOTH and CODE include every file with API requests', () => {
  const checked = filesOf(...BOTH, ...CODE.controller, ...CODE.speaker, ...REMOVAL)
  // test/cluster/security/audit-log.test.ts checks the Roles of the operator and the return path.
  const withRequests = filesOf(
    'src/adapters/**/*.ts',
    'src/control/{controller,shared}/**/*.ts',
    'src/control/speaker/{*.ts,!(return-path)/**/*.ts}',
    'src/apps/{controller,speaker}/**/*.ts',
    'src/apps/*.ts',
  ).filter(file => [INFORMERS, CALLS].some(pattern => readFileSync(file, 'utf8').search(pattern) >= 0))
  assert.ok(withRequests.length > 10, `only ${withRequests.length} files found`)
  assert.deepEqual(
    withRequests.filter(file => !checked.includes(file)),
    [],
  )
})
