/** `metallbctl diagnose --wait-for-client` with a real client, and a speaker that refuses a certificate. */

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, type TestContext, test } from 'node:test'
import { rootCertificates } from 'node:tls'
import type { Diagnosis } from '../../src/inspect/diagnose/index.ts'
import { type Host, waitFor } from '../../src/lab/index.ts'
import { nodeCommand } from '../../src/lab/programs.ts'
import { whyNoLab } from '../framework/lab/harness.ts'
import { BIRD } from '../framework/routers/bird.ts'
import { whyNotInstalled } from '../framework/skip.ts'
import { urlOf } from '../framework/traffic/url.ts'
import { buildLabScene, type LabScene } from './scene.ts'

const CLIENT = '192.168.10.2'
const NAMED = ['--client', CLIENT]

describe('diagnose --wait-for-client', { skip: whyNoLab() ?? whyNotInstalled(BIRD) ?? false }, () => {
  let scene: LabScene

  before(async () => {
    scene = await buildLabScene('wait-client')
    const isHealthy = async (service: string) =>
      (await scene.diagnose(['service', `default/${service}`])).verdict.status === 'pass'
    for (const service of ['web', 'six', 'routed']) await waitFor(() => isHealthy(service), `${service} to work`)
  })
  after(() => scene?.close())

  /** Runs the command once, and `act` when it asks the user to connect. */
  async function diagnose(t: TestContext, service: string, flags: readonly string[], act: () => Promise<unknown>) {
    await scene.lab.client.exec(['ip', 'neigh', 'flush', 'all'])
    for (const node of scene.nodes) await scene.shell(node, `ip neigh flush to ${CLIENT}`)
    const words = ['diagnose', 'service', `default/${service}`, '--wait-for-client', '-o', 'json', ...flags]
    const [program = '', ...args] = scene.command(...words)
    const child = spawn(program, args)
    t.after(() => child.kill('SIGKILL'))
    const [output, exit] = [child.stdout.toArray(), once(child, 'exit')]
    assert.match(String((await once(child.stderr, 'data'))[0]), /^Connect to \S+, port 80, from .* now/)
    await act()
    const { verdict, checks }: Diagnosis = JSON.parse((await output).join(''))
    const own = checks.filter(({ check }) => check === 'real-client')
    const lines = own.flatMap(({ status, summary, evidence = [] }) => [`${status}: ${summary}`, ...evidence])
    t.diagnostic(lines.join(' | '))
    return { code: (await exit)[0], verdict, problems: own.map(({ problem }) => problem), seen: lines.join('\n') }
  }

  const connect = async (service: string, from: Host = scene.lab.client, port = 80) => {
    const ip = await scene.addressOf(service)
    return await from.exec(nodeCommand('fetch', [`${urlOf(ip)}:${port}/`, '0']))
  }
  const rule = (hook: string, text: string) => ` chain c {\n type filter hook ${hook} priority -300\n ${text}\n }`
  const onSwitch = (condition: string) => scene.nft('switch', 'bridge', rule('forward', `${condition} drop`))

  for (const [service, protocol] of Object.entries({ web: 'ARP', six: 'NDP' }))
    test(`a client that works: the node that sees ${protocol} and SYN, and its answers`, async t => {
      const owner = await scene.ownerOf(service)
      const { code, verdict, seen } = await diagnose(t, service, [], () => connect(service))
      assert.match(
        seen,
        new RegExp(`^pass: the SYN from .* on eth0 of ${owner}, and the reply leaves by eth0 of ${owner}`),
      )
      assert.match(
        seen,
        new RegExp(`${protocol} request of .*\\(02:00:00:00:00:02\\).* reply leaves by eth0 of ${owner}`),
      )
      assert.deepEqual([code, verdict.outside], [0, undefined])
    })

  test('a client of an address that is announced by BGP', async t => {
    const { code, seen } = await diagnose(t, 'routed', [], () => connect('routed', scene.lab.router))
    assert.match(seen, /^pass: the SYN from 192\.168\.10\.1 to 203\.0\.113\.\d+ port 80 arrives on eth0 of node\d/)
    assert.equal(code, 0)
  })

  // Before the faults: a node repeats an answer that was lost, and the client then asks for the MAC to reset it.
  test('nobody connects: not known, and other Services, ports, clients and the nodes are not shown', async t => {
    const { router, client } = scene.lab
    const [other] = await scene.othersThan(await scene.ownerOf())
    const others = () =>
      Promise.all([connect('near'), connect('web', router, 81), connect('web', scene.lab.node(other!))])
    const { code, verdict, seen } = await diagnose(t, 'web', ['--for', '3s'], others)
    assert.deepEqual([code, verdict.problem], [2, 'clientNotSeen'])
    assert.ok(!seen.includes(await scene.addressOf('near')) && !seen.includes(client.mac), seen)
    const named = await diagnose(t, 'web', [...NAMED, '--for', '2s'], () => connect('web', router))
    assert.deepEqual([named.code, named.verdict.problem], [2, 'clientNotSeen'])
  })

  test("the client's ARP request never arrives at the owner", async t => {
    const owner = await scene.ownerOf()
    t.after(await onSwitch(`iifname "client" oifname "${owner}" ether type arp`))
    const { code, verdict, problems, seen } = await diagnose(t, 'web', NAMED, () => connect('web'))
    assert.deepEqual([code, verdict.problem, problems], [1, 'clientNotOnLink', ['clientRequestLost', 'clientNotSeen']])
    assert.match(seen, new RegExp(`ARP request of 192.168.10.2 .* but not ${owner}`))
  })

  test('the ARP reply never arrives at the client', async t => {
    t.after(await onSwitch('oifname "client" ether type arp'))
    const { code, verdict, problems } = await diagnose(t, 'web', NAMED, () => connect('web'))
    assert.deepEqual([code, verdict.problem, problems], [1, 'clientNotOnLink', ['clientOnlyAsks', 'clientNotSeen']])
  })

  for (const [action, problem] of Object.entries({
    drop: 'clientUnanswered',
    'reject with tcp reset': 'clientRefused',
  }))
    test(`the SYN arrives, and the node's firewall says ${action}`, async t => {
      const owner = await scene.ownerOf()
      t.after(await scene.nft(owner, 'ip', rule('prerouting', `ip saddr ${CLIENT} tcp dport 80 ${action}`)))
      const { code, verdict, problems, seen } = await diagnose(t, 'web', NAMED, () => connect('web'))
      assert.deepEqual([code, verdict.problem, problems], [1, 'nodeDrops', [problem]])
      assert.match(seen, new RegExp(`arrives on eth0 of ${owner}`))
    })

  test('the answer leaves, and is lost on the return path', async t => {
    t.after(await onSwitch('oifname "client" tcp sport 80'))
    const { code, verdict } = await diagnose(t, 'web', NAMED, () => connect('web'))
    assert.deepEqual([code, verdict.problem], [1, 'clientMissesAnswer'])
  })

  test('the speakers have closed their captures', async () => {
    const sockets = (await scene.lab.node(1).exec(['cat', '/proc/net/packet'])).stdout
    assert.match(sockets, / 0806 /)
    assert.doesNotMatch(sockets, / 0003 /)
  })

  test("a speaker that does not accept the API server's certificate says so", async t => {
    const { lab } = scene
    await lab.stopSpeaker('node1')
    const kubeconfig = join(lab.dir, 'other-authority')
    const otherAuthority = `$1${btoa(rootCertificates[0]!)}`
    const original = readFileSync(join(lab.dir, 'speaker.kubeconfig'), 'utf8')
    writeFileSync(kubeconfig, original.replace(/(certificate-authority-data":")[\w+/=]+/, otherAuthority))
    const flags = [`--kubeconfig=${kubeconfig}`, '--namespace=metallb-system', '--node-name=node1', '--pod-name=any']
    const speaker = lab.node(1).start(nodeCommand('metallb', ['speaker', ...flags]))
    // The lab's API server forwards to the address of a Pod, and a kubelet to its loopback interface.
    const forward = `net.createServer(one => stream.pipeline(one, net.connect(17472, '127.0.0.1'), one, () => {}))`
    const relay = lab.node(1).start([process.execPath, '-e', `${forward}.listen(17472, '${lab.node(1).address}')`])
    t.after(() => [speaker, relay].map(child => child.kill('SIGKILL')))
    for (const words of [
      ['node', 'node1'],
      ['service', 'default/web'],
    ]) {
      const isNamed = async () => {
        const { summary } = (await scene.diagnose(words)).verdict
        return /^the speaker on node1 does not accept the certificate .*: it is not signed by/.test(summary)
      }
      await waitFor(isNamed, `diagnose ${words.join(' ')} to name the certificate`, 30_000)
    }
  })
})
