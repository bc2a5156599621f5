/** Installations that another program manages. kubectl and Helm apply what `deploy` advises, as that program would. */
import assert from 'node:assert/strict'
import { basename } from 'node:path'
import type { TestContext } from 'node:test'
import { parse, parseAllDocuments } from 'yaml'
import { parseManifests } from '../../../framework/deploy/manifests.ts'
import { apply, kubectl } from '../../../framework/kubernetes/cluster.ts'
import { assertPageShows } from '../../shared/shown-output.ts'
import { mustDeploy } from '../deploy-command.ts'
import { hasGoodStatusAfterGrant, runsOurs, servesNoPlainMetrics, servesPlainMetrics } from './pods.ts'
import { GUIDE, refusalOf } from './switch.ts'
import { nameOf, SHOWN_ADVICE } from './table.ts'
import { servesNewService, underTraffic } from './traffic.ts'
import type { Upstream } from './upstream.ts'

/** The fields of the advice's YAML documents that are read here. */
interface Advice {
  readonly version?: string
  readonly resources?: readonly string[]
  readonly cluster?: { readonly inlineManifests: readonly { readonly name: string }[] }
  readonly spec?: { extensions: { helm: { charts: { name: string; version?: string; values: string }[] } } }
}

interface Manager {
  readonly name: string
  /** Leaves the mark by which `deploy` recognizes the program. Returns the function that removes it. */
  readonly mark: (upstream: Upstream) => Promise<() => Promise<unknown>>
  /** Applies upstream's files with the advice, or without any. */
  readonly reconcile: (upstream: Upstream, advice: readonly Advice[]) => Promise<void>
}

const K0S_CHART_CRD = `
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: { name: charts.helm.k0sproject.io }
spec:
  group: helm.k0sproject.io
  scope: Namespaced
  names: { kind: Chart, plural: charts }
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema: { openAPIV3Schema: { type: object, x-kubernetes-preserve-unknown-fields: true } }`

export const FLUX: Manager = {
  name: 'Flux',
  mark: upstream => {
    const controller = upstream.row.source === 'chart' ? 'helm' : 'kustomize'
    return markWorkloads(upstream, 'label', `${controller}.toolkit.fluxcd.io/name`, 'metallb')
  },
  reconcile: async (upstream, advice) => {
    if (upstream.row.source === 'manifests') return applyKustomization(upstream, advice[0], [])
    const { version, ...values } = Object.assign({}, ...advice)
    await upstream.helmUpgrade(version, values)
  },
}

export const TALOS: Manager = {
  name: 'Talos',
  mark: upstream =>
    markWorkloads(upstream, 'annotate', 'config.k8s.io/owning-inventory', 'talos-bootstrap-manifests-inventory'),
  reconcile: async (upstream, [kustomization, machineConfig]) => {
    if (kustomization) assert.equal(machineConfig?.cluster?.inlineManifests.length, 1)
    await applyKustomization(upstream, kustomization, ['--server-side', '--force-conflicts'])
  },
}

export const K0S: Manager = {
  name: 'k0s',
  mark: async ({ release, namespace, row }) => {
    await apply(K0S_CHART_CRD)
    await kubectl('wait', '--for=condition=Established', 'crd/charts.helm.k0sproject.io')
    await apply(`
apiVersion: helm.k0sproject.io/v1beta1
kind: Chart
metadata: { name: k0s-addon-chart-${release}, namespace: kube-system }
spec: { chartName: metallb/metallb, version: ${row.version}, releaseName: ${release}, namespace: ${namespace} }`)
    return () => kubectl('delete', 'crd/charts.helm.k0sproject.io')
  },
  reconcile: async (upstream, [clusterConfig]) => {
    if (clusterConfig === undefined) return upstream.helmUpgrade()
    const { name, version, values } = clusterConfig.spec!.extensions.helm.charts[0]!
    assert.equal(name, upstream.release)
    await upstream.helmUpgrade(version, parse(values))
  },
}

/** Follows the advice, and then takes it back. */
export async function followAdvice(t: TestContext, upstream: Upstream, manager: Manager): Promise<void> {
  t.after(await manager.mark(upstream))
  const before = await upstream.installed()
  const advice = await adviceFor(t, upstream, manager)
  const reconcile = async (documents: readonly Advice[]) => {
    await manager.reconcile(upstream, documents)
    await upstream.rolledOut()
  }

  try {
    await underTraffic(t, 'to ours', () => reconcile(advice))
    if (upstream.row.version.startsWith('0.16.')) await servesNoPlainMetrics(upstream)
    else await servesPlainMetrics(upstream)
    await servesNewService(upstream)
    await hasGoodStatusAfterGrant(upstream)
    await runsOurs(upstream)
  } catch (error) {
    await reconcile([]) // The next way of the row starts from upstream's programs.
    throw error
  }

  await underTraffic(t, 'back', () => reconcile([]))
  assert.equal(await upstream.installed(), before)
  await servesNewService(upstream)
}

/** The YAML stands between the first two empty lines of the refusal. */
async function adviceFor(t: TestContext, { row }: Upstream, { name }: Manager): Promise<Advice[]> {
  const refusal = await refusalOf('--switch')
  assert.match(refusal, new RegExp(`${name}.* manages MetalLB`))
  const [, flags, yaml] = /^First run: npm run deploy -- (.*?)$.*?\n\n(.*?)\n\n/ms.exec(refusal) ?? []
  assert.ok(flags && yaml, refusal)
  t.diagnostic(refusal)
  if (nameOf(row) === nameOf(SHOWN_ADVICE!)) assertPageShows(GUIDE, 'npm run deploy -- --switch --yes', refusal)
  const [, tag = ''] = /\/speaker:(\S+)/.exec(await mustDeploy(t, ...flags.split(' '))) ?? []
  return parseAllDocuments(yaml.replaceAll('TAG', tag)).map(document => document.toJS())
}

async function markWorkloads(upstream: Upstream, verb: 'label' | 'annotate', key: string, value: string) {
  const mark = (change: string) => upstream.kubectl(verb, 'deployments,daemonsets', '--all', change)
  await mark(`${key}=${value}`)
  return () => mark(`${key}-`)
}

/** Flux and Talos both delete the objects that their manifests no longer have. */
async function applyKustomization(upstream: Upstream, advice: Advice | undefined, flags: string[]): Promise<void> {
  const build = () => kubectl('kustomize', upstream.folder)
  const former = parseManifests(await build())
  // The nodes reach no URL, so the file of that release stands in for it.
  const [, version] = /\/metallb\/v([\d.]+)\//.exec(advice?.resources?.[0] ?? '') ?? []
  upstream.write('kustomization.yaml', { ...advice, resources: [basename(upstream.filesOf(version))] })
  await kubectl('apply', '--kustomize', upstream.folder, ...flags)
  const names = parseManifests(await build()).map(({ kind, metadata }) => `${kind}/${metadata.name}`)
  const removed = former.map(({ kind, metadata }) => `${kind}/${metadata.name}`).filter(name => !names.includes(name))
  if (removed.length > 0) await upstream.kubectl('delete', ...removed)
}
