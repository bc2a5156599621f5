/** From a new cluster to a protected address with one command, and without a registry. */
import assert from 'node:assert/strict'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { before, describe, test } from 'node:test'
import { IMPORT_SELECTOR } from '../../../src/install/temporary-pods.ts'
import { VERSION } from '../../../tools/manifests/version.ts'
import { boundMs } from '../../framework/guarantees/bounds.ts'
import {
  addressesOf,
  apply,
  client,
  dir,
  globalObjects,
  kubectl,
  owner,
  reach,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { faults } from '../../framework/kubernetes/faults.ts'
import { commandsOf } from '../../framework/kubernetes/installation.ts'
import { machine, onAllMachines } from '../../framework/kubernetes/machine.ts'
import { BUSYBOX_IMAGE } from '../../framework/kubernetes/setup/components.ts'
import { noneBreaks, OpenConnections } from '../../framework/traffic/connections/index.ts'
import { NewConnections, request } from '../../framework/traffic/new-connections.ts'
import { until } from '../../framework/until.ts'
import { ECHO_CONTAINER, serviceYaml, webServers, workloadYaml } from '../../framework/workloads/index.ts'
import { assertPageShows } from '../shared/shown-output.ts'
import {
  commandsAfter,
  deploy,
  images,
  interruptDeploy,
  mustDeploy,
  prepareNodes,
  releaseValues,
  removeAsGuideSays,
} from './deploy-command.ts'

const FIRST_STEPS = 'docs/guide/first-steps.md'
/** The arguments of the README's command, in the cluster's network. */
const ADDRESSES = readFileSync('README.md', 'utf8')
  .replaceAll('\\\n', '')
  .match(/(?<=^npm run deploy -- )--addresses[^#\n]*/m)![0]
  .replaceAll('192.168.1.', '192.168.10.')
  .trim()
  .split(/ +/)
/** With a dead Pod in use, so many connections in a row do not succeed. */
const QUIET_MS = 4000

const importPods = () => kubectl('get', 'pods', IMPORT_SELECTOR, '--output=name')

describe('npm run deploy', () => {
  let installed = ''

  before(prepareNodes)

  test('it shows the plan, and changes nothing in a dry run or without an answer', async () => {
    const { code, stdout, stderr } = await deploy(...ADDRESSES, '--dry-run', '--yes')
    assert.equal(code, 0, stdout + stderr)
    assert.match(stdout, /^Context: .*host network, NET_ADMIN.*helm upgrade --install/s)
    assert.match((await deploy(...ADDRESSES)).stderr, /add --yes/)
    assert.deepEqual(await globalObjects(), [])
  })

  test('with the settings of IPVS, the plan has no node agent', async t => {
    const configMap = ['configmap', 'kube-proxy', '--namespace=kube-system']
    await kubectl('create', ...configMap, '--from-literal=config.conf={ mode: ipvs, ipvs: { strictARP: true } }')
    t.after(() => kubectl('delete', ...configMap))
    const { stdout } = await deploy(...ADDRESSES, '--dry-run')
    assert.match(stdout, /what remains.*helm upgrade/s)
    assert.doesNotMatch(stdout, /NET_ADMIN/)
  })

  test('ranges that overlap stop it before any change', async () => {
    const { stderr } = await deploy('--yes', '--addresses', '192.168.10.240-250, 192.168.10.245')
    assert.match(stderr, /overlap.*Nothing in the cluster was changed/s)
  })

  test('after Ctrl-C it removes its Pod, and says how to go on', async () => {
    const message = await interruptDeploy(ADDRESSES, importPods)
    assert.match(message, /interrupted.*the namespace metallb-system.*run the command again/s)
    assert.equal(await importPods(), '')
  })

  test('the next run installs, and only its images stay pinned', async t => {
    const [node, old] = [machine('node3'), 'metallb.invalid/speaker:old']
    await images(node, 'tag', '--force', BUSYBOX_IMAGE, old)
    await images(node, 'label', old, 'io.cri-containerd.pinned=pinned')
    installed = await mustDeploy(t, ...ADDRESSES, '--set', 'controller.logLevel=warn')
    assert.equal(await importPods(), '')
    const { tag } = (await releaseValues()).speaker.image
    const pinned = await images(node, 'list', '--quiet', 'labels."io.cri-containerd.pinned"==pinned,name~=metallb')
    assert.equal(pinned, `metallb.invalid/controller:${tag}\nmetallb.invalid/speaker:${tag}\n`)
  })

  test('the step of first-steps.md that follows leads to a Service that answers', async () => {
    const [, service] = readFileSync(FIRST_STEPS, 'utf8').match(/```yaml file=web.yaml\n(.*?)```/s)!
    writeFileSync(join(dir, 'web.yaml'), service!)
    const output = await shell([`cd ${dir}`, ...commandsOf(FIRST_STEPS, '3. A Service')].join('\n'))
    assert.match(output, /client=/)
  })

  test('the installer, and the commands that it has printed, show what the guides show', async t => {
    t.after(() => shell('kubectl delete deployment web --cascade=foreground'))
    assertPageShows('docs/guide/install.md', 'npm run deploy -- --addresses 192.168.1.240-250', installed)
    const [status, failoverTest] = commandsAfter('To check it', installed).trim().split('\n')
    assertPageShows(FIRST_STEPS, 'metallbctl status', await shell(`${status} --wait`))
    const tested = await shell(`${failoverTest} --yes 2>&1`)
    assertPageShows(FIRST_STEPS, 'metallbctl test', tested)
  })

  test('a Service answers, also when its node is cut off', async t => {
    await releaseValues() // fails at once if nothing is installed
    await apply(webServers('web') + serviceYaml('web', 'web'))
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/web')
    const [address = ''] = await addressesOf('web')
    await reach(address)
    const fresh = new NewConnections([address])
    t.after(() => fresh.stop())
    await until(() => fresh.servedForMs >= QUIET_MS, 'the Service to answer')
    const dead = await until(() => owner(address), 'an owner')
    await faults.inject('link-down', dead)
    const failedAt = Date.now()
    try {
      await until(() => fresh.knownUntil > failedAt + QUIET_MS && fresh.servedForMs >= QUIET_MS, 'the failures to end')
    } finally {
      await faults.repairAll()
    }
    const lostMs = Math.max(0, ...fresh.failures(address, failedAt, Infinity))
    t.diagnostic(`the last connection failed ${lostMs} ms after ${dead} was cut off`)
    assert.ok(lostMs <= boundMs('avoided-crash'), `${lostMs} ms`)
    await onAllMachines(node => node.startDaemons()) // a controller manager exits when it loses its Lease
  })

  test('an upgrade replaces the Pods, keeps the values and breaks no connection', async t => {
    const values = await releaseValues()
    const { repository, tag } = values.speaker.image
    const containers = [{ ...ECHO_CONTAINER, image: `${repository}:${tag}` }]
    await apply(workloadYaml('DaemonSet', 'echo', { containers }) + serviceYaml('echo', 'echo'))
    await kubectl('rollout', 'status', '--namespace=default', 'daemonset/echo')
    const addresses = await addressesOf('echo')
    // kube-proxy refuses connections until it has the endpoints.
    await until(async () => (await request(addresses[0]!)) === 'answered', 'the Service to answer')
    const open = await OpenConnections.open(client, addresses, 30)
    t.after(() => open.close())
    process.env.METALLB_BUILD_VERSION = 'next' // gives the images another tag
    await mustDeploy(t)
    await noneBreaks(open)
    const expected = JSON.stringify(values).replaceAll(tag, tag.replace(VERSION, 'next'))
    assert.deepEqual(await releaseValues(), JSON.parse(expected))
    const rollout = 'jsonpath={.status.observedGeneration} {.status.updatedNumberScheduled}'
    assert.equal(await kubectl('get', 'daemonset/metallb-speaker', '--output', rollout), '2 3')
  })

  test("the guide's commands remove it", removeAsGuideSays)
})
