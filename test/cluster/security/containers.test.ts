/** Controller and speaker as Pods: their restrictions, their objects, and how they end. */

import assert from 'node:assert/strict'
import { before, describe, test } from 'node:test'
import { configurationStates } from '../../../src/api/index.ts'
import { labelOf } from '../../framework/deploy/image-root.ts'
import {
  addressesOf,
  apply,
  configure,
  emptyCluster,
  kube,
  kubectl,
  NAMESPACE,
  owner,
  podsOf,
  reach,
  rolledOut,
  shell,
} from '../../framework/kubernetes/cluster.ts'
import { signalOn } from '../../framework/kubernetes/machine.ts'
import { until } from '../../framework/until.ts'
import {
  LAYER_2,
  layer2Yaml,
  peerYaml,
  resourceYaml,
  serviceYaml,
  webServers,
} from '../../framework/workloads/index.ts'
import { assertLacks, readFromBundle, takeBundle } from '../shared/bundle.ts'

const NET_RAW = 1n << 13n
const DAEMONS = ['controller', 'speaker']
const PASSWORD = 'planted-bgp-password'

/** SIGUSR2 blocks the speaker's main thread for ever. Other threads continue. */
const HANG_ON_SIGUSR2 = "NODE_OPTIONS=--import=data:text/javascript,process.on('SIGUSR2',()=>{for(;;);})"

/** Tools that deploy objects keep a copy of each in an annotation. */
const COPY = `annotations: { kapp.k14s.io/original: '{"spec": {"password": "${PASSWORD}"}}' }`
const PEER = resourceYaml('BFDProfile', 'fast') + peerYaml('tor', '192.168.10.1', `password: ${PASSWORD}`, COPY)

const podOf = async (daemon: string) => (await podsOf(daemon))[0]!.metadata.name
const runScript = async (daemon: string, script: string) =>
  kubectl('exec', await podOf(daemon), '--', 'node', '-e', script)
const logsOf = (daemon: string) => kubectl('logs', '--tail=-1', `--selector=component=${daemon}`)

describe('the Pods', () => {
  let address = ''

  before(async () => {
    await emptyCluster()
    await shell(
      "sed 's/--log-level=info/--log-level=debug/' deploy/all-in-one/metallb-native.yaml | kubectl apply -f -",
    )
    await kubectl('set', 'env', 'daemonset/speaker', HANG_ON_SIGUSR2)
    await rolledOut()
    await configure(LAYER_2 + webServers('web') + serviceYaml('web', 'web') + PEER)
    address = (await addressesOf('web'))[0]!
    await reach(address)
  })

  test('each daemon runs as process 1 with the capabilities of its manifest only', async () => {
    for (const [daemon, capabilities] of Object.entries({ controller: 0n, speaker: NET_RAW })) {
      const read = (file: string) => runScript(daemon, `console.log(fs.readFileSync('/proc/1/${file}', 'utf8'))`)
      assert.ok((await read('cmdline')).includes(`metallb.js\0${daemon}`))
      const fields = Object.fromEntries((await read('status')).split('\n').map(line => line.split(':\t')))
      assert.equal(BigInt(`0x${fields.CapBnd}`), capabilities)
      assert.equal(BigInt(`0x${fields.CapEff}`), capabilities)
      assert.equal(fields.NoNewPrivs, '1')
    }
  })

  test('the containers cannot write files outside /dev, and have not written any there', async () => {
    const script = `
      for (const place of ['/', '/tmp', '/metallb/dist', '/etc', '/proc/sys/net'])
        try { fs.writeFileSync(place + '/x', ''); console.log(place) } catch {}
      for (const entry of fs.readdirSync('/dev', { recursive: true, withFileTypes: true }))
        if (entry.isFile()) console.log(entry.name)`
    for (const daemon of DAEMONS) assert.equal(await runScript(daemon, script), 'termination-log') // the kubelet's
  })

  test('vtysh runs in the container of the speaker', async () => {
    assert.match(
      await kubectl('exec', await podOf('speaker'), '--', 'vtysh', '-c', 'show bgp summary'),
      /192\.168\.10\.1 +4 +64513/,
    )
  })

  test('the controller serves the admission webhooks', async () => {
    const wrong = layer2Yaml('lan', '192.0.2.300/32')
    await assert.rejects(apply(wrong), /admission webhook .* denied the request: .*192\.0\.2\.300/)
  })

  test('the first log line of each has the version and commit of its image', async () => {
    for (const daemon of DAEMONS) {
      const { version, commit } = JSON.parse((await logsOf(daemon)).split('\n', 1)[0]!)
      assert.deepEqual([version, commit], [await labelOf(daemon, 'version'), await labelOf(daemon, 'revision')])
      assert.match(commit, /^[0-9a-f]{40}/) // not always HEAD: images are reused while their sources are unchanged
    }
  })

  test("the status of each ConfigurationState is applied by upstream's field manager", async () => {
    const managers = { controller: 'poolReconciler', 'speaker-node1': 'configReconciler' }
    for (const [name, manager] of Object.entries(managers)) {
      const ref = { namespace: NAMESPACE, name }
      await until(async () => (await kube.get(configurationStates, ref)).status?.result === 'Valid', 'the result')
      const path = `{.metadata.managedFields[?(@.subresource=="status")]['manager','operation']}`
      assert.equal(await kubectl('get', 'configurationstate', name, `--output=jsonpath=${path}`), `${manager} Apply`)
    }
  })

  test('the webhook Secret with its certificate can be applied again without a warning', async () => {
    assert.doesNotMatch(await shell('kubectl apply -f deploy/manifests/webhooks.yaml 2>&1'), /Warning/)
  })

  test('a bundle has the logs and metrics of every Pod, and no password', async () => {
    const { files, text } = await takeBundle()
    const controllers = (await podsOf('controller')).map(({ metadata }) => metadata.name)
    const speakers = (await podsOf('speaker')).map(({ metadata }) => metadata.name)
    for (const pod of [...controllers, ...speakers]) assert.match(files.join('\n'), new RegExp(`/logs/${pod}`))
    for (const source of [...controllers, 'node1', 'node2', 'node3'])
      assert.match(await readFromBundle(`metrics/${source}.txt`), /^metallb_build_info/m, source)
    assert.match(text, /"level":"debug"/)
    assertLacks(text, PASSWORD)
  })

  const exitCodeOn = (node: string, daemon: string) =>
    until(async () => {
      const pod = (await podsOf(daemon)).find(({ spec }) => spec?.nodeName === node)
      return pod?.status?.containerStatuses?.[0]?.lastState?.terminated?.exitCode
    }, `the ${daemon} on ${node} to end`)

  test('a speaker whose main thread hangs exits, and each daemon ends with code 0 after SIGTERM', async () => {
    const hanging = (await owner(address))!
    const other = hanging === 'node1' ? 'node2' : 'node1'
    const ofController = (await podsOf('controller'))[0]!.spec!.nodeName!
    await signalOn(hanging, /metallb\.js speaker/, 'SIGUSR2')
    await signalOn(other, /metallb\.js speaker/, 'SIGTERM')
    await runScript('controller', "process.kill(1, 'SIGTERM')")
    assert.equal(await exitCodeOn(other, 'speaker'), 0)
    assert.equal(await exitCodeOn(ofController, 'controller'), 0)
    assert.equal(await exitCodeOn(hanging, 'speaker'), 1)
  })

  test("with upstream's Roles a Service is announced, and the logs name the missing permissions", async () => {
    await kubectl('scale', 'deployment/controller', '--replicas=1')
    await shell('kubectl apply -f test/contract/deploy/upstream-rbac.yaml')
    await kubectl('delete', 'pods', '--all')
    await apply(serviceYaml('second', 'web'))
    await reach((await addressesOf('second'))[0]!)
    await kubectl('wait', '--for=condition=Ready', '--timeout=4m', 'pods', '--all')
    await until(
      async () => /no permission to use a lease/.test(await logsOf('controller')),
      'the controller to name the Lease',
    )
    const namesPods = /"msg":"no permission to watch.*"resource":"pods"/
    await until(async () => namesPods.test(await logsOf('speaker')), 'the speakers to name the Pods')
  })
})
