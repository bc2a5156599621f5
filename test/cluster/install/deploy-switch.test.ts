/** From upstream's programs to ours with one command and no registry, and back by the lines that it prints. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { text } from 'node:stream/consumers'
import { before, type TestContext, test } from 'node:test'
import { SERVICE_RANGE } from '../../../src/lab/index.ts'
import { addressesOf, apply, configure, kubectl, NAMESPACE, reach, shell } from '../../framework/kubernetes/cluster.ts'
import { NEWEST_UPSTREAM } from '../../framework/kubernetes/setup/releases.ts'
import { upstreamFolder } from '../../framework/programs.ts'
import { CONNECT_INTERVAL_MS, NewConnections } from '../../framework/traffic/new-connections.ts'
import { until } from '../../framework/until.ts'
import { layer2Yaml, peerYaml, serviceYaml, webServers } from '../../framework/workloads/index.ts'
import { deploy, mustDeploy, prepareNodes } from './deploy-command.ts'

const UPSTREAM = upstreamFolder(NEWEST_UPSTREAM)
const SERVICES = ['one', 'two', 'three']
/** Upstream's speakers hand no address over, so a connection can break at the moment when its address moves. */
const MAX_LOST_MS = 1000

before(async () => {
  await prepareNodes()
  await apply(webServers('web'))
})

const workloads = (namespace: string, output: string) =>
  kubectl('get', 'deployments,daemonsets', `--namespace=${namespace}`, `--output=${output}`)
const rolledOut = (namespace: string) =>
  kubectl('rollout', 'status', 'deployments,daemonsets', `--namespace=${namespace}`, '--timeout=3m')

async function serve(namespace: string): Promise<void> {
  await kubectl('delete', 'services', '--namespace=default', '--ignore-not-found', ...SERVICES)
  await rolledOut(namespace)
  await configure(layer2Yaml('default', SERVICE_RANGE).replaceAll(NAMESPACE, namespace))
  await apply(SERVICES.map(name => serviceYaml(name, 'web')).join(''))
}

async function underTraffic(t: TestContext, change: () => Promise<void>): Promise<void> {
  const addresses = (await Promise.all(SERVICES.map(addressesOf))).flat()
  await Promise.all(addresses.map(address => reach(address)))
  const format = '--output=jsonpath={.metadata.name} {.status.loadBalancer.ingress[*].ip}{"\\n"}'
  const watch = spawn('kubectl', ['get', 'services', '--field-selector=spec.type=LoadBalancer', '--watch', format])
  const history = text(watch.stdout)
  const traffic = new NewConnections(addresses, 15_000)
  try {
    await change()
    const end = Date.now()
    await until(() => traffic.knownUntil > end, 'the last connections to end')
  } finally {
    traffic.stop()
    watch.kill()
  }
  const expected = SERVICES.map((name, index) => `${name} ${addresses[index]}`)
  assert.deepEqual(new Set((await history).trim().split('\n')), new Set(expected))
  t.diagnostic(`${traffic.unanswered.length} of ${traffic.opened} connections got no answer`)
  for (const address of addresses)
    assert.ok(traffic.failures(address, 0, Infinity).length * CONNECT_INTERVAL_MS <= MAX_LOST_MS, address)
}

/** The user has set the speakers' log level to `warn`. */
async function switchAndUndo(t: TestContext, namespace: string): Promise<void> {
  const images = () => workloads(namespace, 'jsonpath={..image} {..imagePullPolicy} {..spec.replicas}')
  const specs = () => workloads(namespace, 'jsonpath={.items[*].spec}')
  const names = await workloads(namespace, 'name')
  const upstream = await images()
  assert.match((await deploy('--yes')).stderr, /--switch.*Nothing in the cluster was changed/s)

  const [, undo] = (await mustDeploy(t, '--switch')).split('To undo the switch:')
  assert.match(await images(), /^metallb.invalid\/controller:\S+ metallb.invalid\/speaker:\S+ Never Never 2$/)
  assert.equal(await workloads(namespace, 'name'), names)
  const switched = await specs()
  assert.match(switched, /--log-level=warn.*--failure-detection-time=4s/)
  assert.doesNotMatch(switched, /NET_ADMIN|no-fail-back|METALLB_BGP_TYPE/)

  assert.match(await mustDeploy(t), /^- upgrade /m)
  assert.equal(await specs(), switched)

  await shell(`cd ${UPSTREAM}${undo}`)
  await rolledOut(namespace)
  assert.equal(await images(), upstream)
  assert.match((await deploy('--yes')).stderr, /--switch/)
}

test("upstream's Helm release, with a name and a namespace of its own", async t => {
  const values = [
    'frrk8s.enabled=false,speaker.logLevel=warn',
    ...['controller', 'speaker'].map(
      name => `${name}.readinessProbe.initialDelaySeconds=1,${name}.readinessProbe.periodSeconds=1`,
    ),
  ]
  await shell(`helm install lb ${UPSTREAM}/chart --namespace network --create-namespace --set ${values.join()}`)
  t.after(() => shell('helm uninstall lb --namespace network --wait'))
  await serve('network')
  const { stderr } = await deploy('--yes', '--switch', '--addresses', '192.168.10.199')
  assert.match(stderr, /IPAddressPool network\/default.*exists already.*Nothing in the cluster was changed/s)
  await underTraffic(t, () => switchAndUndo(t, 'network'))
})

test("upstream's manifest", async t => {
  await shell(`sed s/log-level=info/log-level=warn/ ${join(UPSTREAM, 'metallb-native.yaml')} | kubectl apply -f -`)
  await serve(NAMESPACE)
  await underTraffic(t, () => switchAndUndo(t, NAMESPACE))
})

test('an invalid configuration stops the switch, and so does Flux', async () => {
  await kubectl('delete', 'validatingwebhookconfiguration/metallb-webhook-configuration')
  await apply(peerYaml('invalid', '192.168.10.1', 'bfdProfile: absent'))
  const { stdout, stderr } = await deploy('--yes', '--switch')
  assert.match(stdout + stderr, /must be valid.*absent.*Nothing in the cluster was changed/s)
  await kubectl('label', 'daemonset/speaker', 'kustomize.toolkit.fluxcd.io/name=infrastructure')
  assert.match((await deploy('--yes', '--switch')).stderr, /Flux manages.*name: quay.io\/metallb\/speaker, newName/s)
})
