/**
 * `npm run deploy -- --switch --registry` pushes to a registry, and its lines for a tool take upstream's real programs
 * to high availability and back, under traffic. Helm and kubectl apply the lines as that tool does.
 */
import assert from 'node:assert/strict'
import { cpSync, mkdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { after, afterEach, before, beforeEach, describe, type TestContext, test } from 'node:test'
import { parse } from 'yaml'
import { MANIFEST_FILE } from '../../../src/install/plan/index.ts'
import { inside } from '../../../src/lab/index.ts'
import { linesOf, merged, CHART as OWN_CHART, type Values } from '../../framework/deploy/helm.ts'
import { parseManifests } from '../../framework/deploy/manifests.ts'
import {
  applyDifference,
  keptOnWayBack,
  printedChange,
  printedDifferences,
} from '../../framework/deploy/printed-change.ts'
import { eventually } from '../../framework/eventually.ts'
import { dir, kubectl, mustRunMetallbctl, plan, shell } from '../../framework/kubernetes/cluster.ts'
import { startRouter } from '../../framework/kubernetes/installation.ts'
import { LOGIN, startRegistry, type TestRegistry } from '../../framework/registry.ts'
import type { Frr } from '../../framework/routers/frr.ts'
import { FIRST_FREE_PORT } from '../../framework/traffic/new-connections.ts'
import { until } from '../../framework/until.ts'
import { needsUpstream, withOurImages } from '../../framework/upstream-files.ts'
import { poolYaml } from '../../framework/workloads/index.ts'
import { helmOf } from '../shared/helm-switch.ts'
import { FROM_REGISTRY } from '../shared/own-images.ts'
import { assertPageShows } from '../shared/shown-output.ts'
import { writeUpstreamChart } from '../shared/upstream-release.ts'
import { commandsAfter, deploy } from './deploy-command.ts'
import { type Mark, markForArgoCd, markForFlux, markForK0s, markForK3s, markForTalos } from './deploy-switch/marks.ts'
import { runsOurs } from './deploy-switch/pods.ts'
import { type Installation, MANAGED, nameOf } from './deploy-switch/table.ts'
import { serve, servesNewService, underTraffic } from './deploy-switch/traffic.ts'
import { LOG_LEVEL, Upstream } from './deploy-switch/upstream.ts'

const PORT = FIRST_FREE_PORT
const HOST = `127.0.0.1:${PORT}`
const REGISTRY = `${HOST}/metallb-ts`
const ARGS = ['--switch', '--registry', REGISTRY, '--plain-http', '--pull-secret', '--yes']
/** Helm pulls the pushed chart into this folder. */
const CHART = join(dir, 'pulled/metallb')
const LOGIN_FILE = join(dir, 'auth.json')
const SERVER_SIDE = ['--server-side', '--force-conflicts']

let router: Frr
const registries: TestRegistry[] = []
before(async () => {
  // containerd pulls without TLS only from a loopback address. So each host has a registry, with the same contents.
  for (const { netns } of [plan.client, ...plan.nodes])
    registries.push(await startRegistry(join(dir, 'registry'), PORT, inside(netns), { wantsLogin: true }))
  process.env.REGISTRY_AUTH_FILE = LOGIN_FILE
  writeFileSync(LOGIN_FILE, JSON.stringify({ auths: { [HOST]: { auth: btoa(LOGIN) } } }))
  router = await startRouter()
})
after(() => Promise.all([router?.stop(), ...registries.map(registry => registry.stop())]))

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
async function outputFor(upstream: Upstream, mark?: Mark, ...flags: string[]): Promise<string> {
  const unmark = await mark?.(upstream)
  const { code, stdout, stderr } = await deploy(...ARGS, ...flags)
  await unmark?.()
  assert.equal(code, 0, stdout + stderr)
  assert.doesNotMatch(stdout, /not known whether|stop matching|only the images/m)
  return stdout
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
  await underTraffic(t, 'to high availability', andRollOut(commit.apply), { losesOnlyAtMoves: true })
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

  test('the lines for Flux, k3s and k0s name the pushed chart, and the same values', async () => {
    const [repository, { spec: flux }] = documentsOf(await outputFor(upstream, markForFlux))
    const [{ spec: k3s }] = documentsOf(await outputFor(upstream, markForK3s, '--dry-run'))
    const [k0s] = documentsOf(await outputFor(upstream, markForK0s, '--dry-run'))[0].spec.extensions.helm.charts
    values = flux.values
    const { version } = flux.chart.spec
    const expected = [`oci://${REGISTRY}/charts/metallb`, version, values]
    assert.deepEqual([`${repository.spec.url}/${flux.chart.spec.chart}`, version, values], expected)
    assert.deepEqual([k3s.chart, k3s.version, parse(k3s.valuesContent)], expected)
    assert.deepEqual([k0s.chartname, k0s.version, parse(k0s.values)], expected)
    const flags = `--plain-http --registry-config ${LOGIN_FILE} --untar --untardir ${dirname(CHART)}`
    await shell(`helm pull ${k3s.chart} --version ${version} ${flags}`)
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
    const [dependency, { metallb }] = documentsOf(await outputFor(upstream, undefined, '--dry-run'))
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
        assert.match(output, /^To run version \S+ of our chart/m)
        assert.doesNotMatch(output, /^[+-] *\w+:/m, 'the same build needs no change')
      },
    }))

  test('kubectl applies the chart as Argo CD renders it, without seeing the cluster', async t => {
    const render = (chart: string, values: Values) => helm('template', chart, withOwn(values))
    const former = await render(upstream.filesOf(), {})
    await upstream.applyAndPrune(former, former, [])
    const output = await outputFor(upstream, markForArgoCd)
    const shown = output.replaceAll(REGISTRY, 'registry.example.com/lb').replace(/[\d.]+-deploy\.\w+/g, 'VERSION')
    assertPageShows('docs/guide/switch.md', 'npm run deploy -- --switch --registry registry.example.com/lb', shown)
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
    assert.doesNotMatch(await outputFor(upstream, markForFlux, '--dry-run'), note)
    await upstream.kubectl('delete', 'bgppeers', '--all')
    assert.match(await outputFor(upstream, markForFlux, '--dry-run'), note)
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
      const differences = printedDifferences(output)
      assert.deepEqual(printedDifferences(await outputFor(upstream, markForTalos, '--dry-run')), differences)

      // The user's file is a local copy of upstream's, with another log level. A patch now supplies that.
      cpSync(MANIFEST_FILE, join(upstream.folder, MANIFEST_FILE))
      rmSync(MANIFEST_FILE)
      const file = join(upstream.folder, 'kustomization.yaml')
      const remote = differences[0]!.find(line => line.startsWith('-'))!.replace('-  - ', '')
      const present = readFileSync(file, 'utf8').replace(basename(upstream.filesOf()), remote)
      const patch = `- { op: replace, path: /spec/template/spec/containers/0/args/1, value: --log-level=${LOG_LEVEL} }`
      const own = `patches:\n  - target: { kind: DaemonSet, name: speaker }\n    patch: '${patch}'\n`
      writeFileSync(file, differences.reduce(applyDifference, present + own))
      const ours = await build()
      await commitAndRevert(t, upstream, {
        output,
        apply: () => upstream.applyAndPrune(former, ours, SERVER_SIDE),
        revert: () => upstream.applyAndPrune(ours, former, SERVER_SIDE),
      })
    })
  })

/** Our images stand in for the programs of 0.14.9. Like those, they overwrite the caBundle that its chart sets. */
describe("a failure on the way back to upstream's 0.14.9", needsUpstream(), () => {
  const upstream = new Upstream({ version: '0.14.9', source: 'chart', mode: 'native' })
  const { succeeds, refusal } = helmOf(4)
  const former = join(dir, 'former')
  const broken = join(dir, 'broken')
  const identityOfPool = () => kubectl('get', 'ipaddresspool/lan', '--output=jsonpath={.metadata.uid}')
  const deployedChart = async () => {
    const history: { status: string; chart: string }[] = JSON.parse(await succeeds('history', 'metallb', '-o', 'json'))
    return history.findLast(({ status }) => status === 'deployed')?.chart
  }
  let pool: string

  async function controllerHasWrittenCaBundle(): Promise<void> {
    const read = (object: string, path: string) => kubectl('get', object, `--output=jsonpath={${path}}`)
    await until(async () => {
      const authority = await read('secret/metallb-webhook-cert', '.data.ca\\.crt')
      return authority !== '' && authority === (await read('crd/bgppeers.metallb.io', '..caBundle'))
    }, 'the controller to write the caBundle')
  }

  before(() => {
    writeUpstreamChart(former, upstream.row.version, withOurImages, 'chart-native-rendered.yaml')
    cpSync(former, broken, { recursive: true })
    // Helm renders this, and only the API server refuses it.
    writeFileSync(join(broken, 'templates/refused.yaml'), '{ apiVersion: v1, kind: ConfigMap, metadata: { name: A_ } }')
  })
  beforeEach(async () => {
    await succeeds('install', 'metallb', former, '--create-namespace')
    await upstream.configure(poolYaml('lan', '198.51.100.0/24'))
    await controllerHasWrittenCaBundle()
    pool = await identityOfPool()
  })
  afterEach(() => upstream.remove())

  /** Takes the release to our chart, and returns the settings that the printed way back keeps. */
  async function switchWith(mark: Mark, flags: readonly string[]): Promise<ReturnType<typeof parse>> {
    const output = await outputFor(upstream, mark, '--dry-run', '--set=highAvailability=false')
    await succeeds('upgrade', 'metallb', OWN_CHART, FROM_REGISTRY, '--set=frrk8s.enabled=false', ...flags)
    await controllerHasWrittenCaBundle()
    return keptOnWayBack(output)
  }

  /** The calls of k3s's Job, and of its next run if the first has failed. */
  async function asK3s(chart: string, { failurePolicy = 'reinstall', forceConflicts = false }): Promise<string> {
    const flags = ['--server-side=auto', `--force-conflicts=${forceConflicts}`]
    const error = await refusal('upgrade', 'metallb', chart, ...flags)
    if (failurePolicy === 'retry') await refusal('upgrade', 'metallb', chart, ...flags)
    if (failurePolicy === 'reinstall') await succeeds('uninstall', 'metallb', '--wait')
    return error
  }

  test('k3s deletes the pool after a plain revert', async () => {
    await switchWith(markForK3s, [])
    assert.match(await asK3s(former, {}), /conflict .*caBundle/)
    await assert.rejects(identityOfPool(), /NotFound|doesn't have a resource type/)
  })

  test('with the printed settings, k3s keeps the pool through a failure, and gets back', async () => {
    const kept = await switchWith(markForK3s, [])
    await asK3s(broken, kept)
    assert.equal(await identityOfPool(), pool)
    await controllerHasWrittenCaBundle()
    await succeeds('upgrade', 'metallb', former, '--server-side=auto', `--force-conflicts=${kept.forceConflicts}`)
    assert.deepEqual([await deployedChart(), await identityOfPool()], ['metallb-0.14.9', pool])
  })

  test('so does Flux, whose strategy was to uninstall', async () => {
    const { upgrade } = await switchWith(markForFlux, ['--force-conflicts'])
    await refusal('upgrade', 'metallb', broken, '--force-conflicts')
    const rollsBack = upgrade?.remediation.strategy === 'rollback'
    await succeeds(...(rollsBack ? ['rollback', '--force-conflicts'] : ['uninstall', '--wait']), 'metallb')
    assert.equal(await identityOfPool(), pool)
    await succeeds('upgrade', 'metallb', former, '--force-conflicts')
    assert.deepEqual([await deployedChart(), await identityOfPool()], ['metallb-0.14.9', pool])
  })

  test('so does k0s, whose entry had turned forceUpgrade off', async () => {
    const withoutForce: Mark = async upstream => {
      const unmark = await markForK0s(upstream)
      const patch = ['--type=merge', '--patch={"spec":{"forceUpgrade":false}}']
      await kubectl('patch', '--namespace=kube-system', 'chart/k0s-addon-chart-metallb', ...patch)
      return unmark
    }
    const { forceUpgrade = false, timeout = '10m' } = await switchWith(withoutForce, [])
    const force = forceUpgrade ? ['--force-replace', '--server-side=false'] : []
    const flags = [...force, '--rollback-on-failure', '--wait-for-jobs', `--timeout=${timeout}`]
    assert.match(await refusal('upgrade', 'metallb', broken, ...flags), /has been rolled back/)
    assert.equal(await identityOfPool(), pool)
    await succeeds('upgrade', 'metallb', former, ...flags)
    assert.deepEqual([await deployedChart(), await identityOfPool()], ['metallb-0.14.9', pool])
  })
})
