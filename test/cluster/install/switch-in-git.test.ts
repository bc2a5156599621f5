/**
 * The lines that `metallbctl install --switch` prints for a tool take upstream's real programs to high availability and
 * back, under traffic. Helm and kubectl apply them as that tool does, and a release's files stand in for its registry.
 */
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, rmSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, type TestContext, test } from 'node:test'
import { parse } from 'yaml'
import { writeAllInOne, writeChart } from '../../../tools/manifests/release.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { linesOf, merged, type Values } from '../../framework/deploy/helm.ts'
import { parseManifests } from '../../framework/deploy/manifests.ts'
import { printedChange } from '../../framework/deploy/printed-change.ts'
import { eventually } from '../../framework/eventually.ts'
import { dir, kubectl, metallbctl, mustRunMetallbctl, shell } from '../../framework/kubernetes/cluster.ts'
import { startRouter } from '../../framework/kubernetes/installation.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { needsUpstream } from '../../framework/upstream-files.ts'
import { poolYaml } from '../../framework/workloads/index.ts'
import { assertPageShows } from '../shared/shown-output.ts'
import { commandsAfter } from './deploy-command.ts'
import { type Mark, markForArgoCd, markForFlux, markForK0s, markForK3s, markForTalos } from './deploy-switch/marks.ts'
import { runsOurs } from './deploy-switch/pods.ts'
import { type Installation, MANAGED, nameOf } from './deploy-switch/table.ts'
import { serve, servesNewService, underTraffic } from './deploy-switch/traffic.ts'
import { Upstream } from './deploy-switch/upstream.ts'

/** The nodes have our images under this name. */
const REGISTRY = 'registry.example.com/metallb-ts'
const COMMAND = ['install', '--switch', '--images', REGISTRY]
const CHART = join(dir, 'our-chart')
const SERVER_SIDE = ['--server-side', '--force-conflicts']

let router: Frr
before(async () => {
  writeChart(CHART, { registry: REGISTRY, version: VERSION })
  router = await startRouter()
})
after(() => router?.stop())

function withUpstream(installation: Installation, tests: (upstream: Upstream) => void): void {
  describe(`upstream ${nameOf(installation)}`, needsUpstream(), () => {
    const upstream = new Upstream(installation)
    before(async () => {
      await upstream.install()
      await serve(upstream)
    })
    after(() => upstream.remove())
    tests(upstream)
  })
}

/** All that the command prints while the cluster has this mark. */
async function outputFor(upstream: Upstream, mark?: Mark): Promise<string> {
  const unmark = await mark?.(upstream)
  const { stdout, stderr } = await metallbctl(...COMMAND)
  await unmark?.()
  assert.doesNotMatch(stderr, /^error|not known whether|loses these settings/m)
  return stdout + stderr
}

const documentsOf = (output: string) => printedChange(output).map(text => parse(text))

interface Commit {
  readonly output: string
  apply(): Promise<unknown>
  revert(): Promise<unknown>
  /** It runs between the two. */
  meanwhile?(): Promise<unknown>
}

async function commitAndRevert(t: TestContext, upstream: Upstream, commit: Commit): Promise<void> {
  t.diagnostic(commit.output)
  const before = await upstream.installed()
  const andRollOut = (change: () => Promise<unknown>) => () => change().then(() => upstream.rolledOut())
  await underTraffic(t, 'to high availability', andRollOut(commit.apply), { maxLostInLayer2Ms: 0 })
  await runsOurs(upstream, REGISTRY)
  await shell(commandsAfter('To check it', commit.output))
  // Fast endpoint removal would need a third node.
  await eventually(async () =>
    assert.match(await mustRunMetallbctl('status'), /keepConnections, noFailBack, avoidDeadNodes/),
  )
  await servesNewService(upstream)
  await commit.meanwhile?.()

  await underTraffic(t, 'back', andRollOut(commit.revert), { mayLoseRoute: upstream.row.mode === 'frr-k8s' })
  assert.equal(await upstream.installed(), before)
  await servesNewService(upstream)
}

withUpstream(MANAGED.chart, upstream => {
  const helm = (command: string, chart: string, values: Values, flags = '') =>
    shell(`helm ${command} metallb ${chart} -n ${upstream.namespace} -f ${upstream.write('git.yaml', values)} ${flags}`)
  const withOwn = (values: Values) => merged(upstream.values() as Values, values)
  let values: Values

  test('the lines for Flux, k3s and k0s name the same chart and the same values', async () => {
    const [repository, { spec: flux }] = documentsOf(await outputFor(upstream, markForFlux))
    const [{ spec: k3s }] = documentsOf(await outputFor(upstream, markForK3s))
    const [k0s] = documentsOf(await outputFor(upstream, markForK0s))[0].spec.extensions.helm.charts
    values = flux.values
    const expected = [`oci://${REGISTRY}/charts/metallb`, VERSION, values]
    assert.deepEqual([`${repository.spec.url}/${flux.chart.spec.chart}`, flux.chart.spec.version, values], expected)
    assert.deepEqual([k3s.chart, k3s.version, parse(k3s.valuesContent)], expected)
    assert.deepEqual([k0s.chartname, k0s.version, parse(k0s.values)], expected)
  })

  test('a parent chart with a pool of its own renders the same objects from its lines', async () => {
    const parent = join(upstream.folder, 'parent')
    const dependOn = (chart: string, dependency: object) => {
      rmSync(parent, { recursive: true, force: true })
      cpSync(chart, join(parent, 'charts/metallb'), { recursive: true })
      mkdirSync(join(parent, 'templates'))
      writeFileSync(join(parent, 'templates/pool.yaml'), poolYaml('of-parent', '198.51.100.0/24', 'autoAssign: false'))
      upstream.write('parent/Chart.yaml', { apiVersion: 'v2', name: 'parent', version: '1.0.0', ...dependency })
    }
    dependOn(upstream.filesOf(), { dependencies: [{ name: 'metallb', version: upstream.row.version }] })
    await helm('upgrade', parent, { metallb: withOwn({}) }, '--force-conflicts')
    const [dependency, { metallb }] = documentsOf(await outputFor(upstream))
    assert.equal(dependency.dependencies[0].repository, `oci://${REGISTRY}/charts`)

    dependOn(CHART, dependency)
    const render = async (chart: string, values: Values) =>
      linesOf(parseManifests(await helm('template', chart, values, '--dry-run=server --is-upgrade')))
    const ofParent = await render(parent, { metallb: withOwn(metallb) })
    await upstream.helmUpgrade()
    const withoutPool = [...ofParent].filter(line => !line.startsWith('IPAddressPool of-parent '))
    assert.deepEqual(new Set(withoutPool), await render(CHART, withOwn(values)))
  })

  test('Helm applies these values, as Flux, k3s and k0s do', async t =>
    commitAndRevert(t, upstream, {
      output: await outputFor(upstream, markForFlux),
      apply: () => helm('upgrade', CHART, withOwn(values), '--reset-values --force-conflicts'),
      revert: () => upstream.helmUpgrade(),
      meanwhile: async () => {
        const output = await outputFor(upstream, markForFlux)
        assert.deepEqual(documentsOf(output), [{ spec: { chart: { spec: { version: VERSION } } } }])
        assert.doesNotMatch(output, /only the images/)
      },
    }))

  test('kubectl applies the chart as Argo CD renders it, without seeing the cluster', async t => {
    const render = (chart: string, values: Values) => helm('template', chart, withOwn(values))
    const former = await render(upstream.filesOf(), {})
    await upstream.applyAndPrune(former, former, [])
    const output = await outputFor(upstream, markForArgoCd)
    assertPageShows('docs/guide/switch.md', `metallbctl ${COMMAND.join(' ')}`, output.replaceAll(VERSION, 'VERSION'))
    const { source } = documentsOf(output)[0].spec
    assert.deepEqual(source.helm.valuesObject, merged(values, { speaker: { prioritize: true } }))
    const ours = await render(CHART, source.helm.valuesObject)
    await commitAndRevert(t, upstream, {
      output,
      apply: () => upstream.applyAndPrune(former, ours, []),
      revert: () => upstream.applyAndPrune(ours, former, []),
    })
  })

  test('without a BGPPeer, the switch names the value that removes frr-k8s', async () => {
    const note = /no BGPPeer needs frr-k8s: .*frrk8s.enabled=false/
    assert.doesNotMatch(await outputFor(upstream, markForFlux), note)
    await upstream.kubectl('delete', 'bgppeers', '--all')
    assert.match(await outputFor(upstream, markForFlux), note)
  })
})

for (const installation of [MANAGED.manifests, MANAGED.manifestsWithFrr])
  withUpstream(installation, upstream => {
    test('kubectl applies the kustomization on the server, as Flux and Talos do', async t => {
      const build = () => kubectl('kustomize', upstream.folder)
      const former = await build()
      // From now on the fields belong to an apply on the server, as they would to the tool.
      await upstream.applyAndPrune(former, former, SERVER_SIDE)
      const output = await outputFor(upstream, markForFlux)
      const [kustomization = '', ...added] = printedChange(output)
      assert.deepEqual(printedChange(await outputFor(upstream, markForTalos)).slice(0, -1), [kustomization, ...added])

      writeAllInOne(upstream.folder, { registry: REGISTRY, version: VERSION })
      writeFileSync(join(upstream.folder, 'kustomization.yaml'), kustomization)
      writeFileSync(join(upstream.folder, 'high-availability.yaml'), added.join('---\n'))
      const ours = await build()
      await commitAndRevert(t, upstream, {
        output,
        apply: () => upstream.applyAndPrune(former, ours, SERVER_SIDE),
        revert: () => upstream.applyAndPrune(ours, former, SERVER_SIDE),
      })
    })
  })
