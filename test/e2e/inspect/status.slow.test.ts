/** `metallbctl status` and `get` with real speakers, a real router, and the permissions that the guide lists. */
import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { secrets } from '../../../src/api/index.ts'
import { type Lab, run, waitFor } from '../../../src/lab/index.ts'
import { eventually } from '../../framework/eventually.ts'
import { sh } from '../../framework/lab/commands.ts'
import { whyNoLab } from '../../framework/lab/harness.ts'
import { METALLBCTL, startScene } from '../../framework/lab/status-scene.ts'
import { BIRD } from '../../framework/routers/bird.ts'
import { whyNotInstalled } from '../../framework/skip.ts'
import { layer2Yaml, serviceYaml } from '../../framework/workloads/index.ts'
import { failProxyCheck } from '../proxy-health.ts'

const WEB = '192.168.10.200'

describe('metallbctl status and get', { skip: whyNoLab() ?? whyNotInstalled(BIRD) ?? false }, () => {
  let lab: Lab

  before(async () => {
    lab = await startScene('status')
  })
  after(() => lab?.close())

  const command = (line: string, kubeconfig: string) => [...METALLBCTL, ...line.split(' '), '--kubeconfig', kubeconfig]
  const ctl = (line: string, kubeconfig = lab.kubeconfig) => run(command(line, kubeconfig))

  async function kubectl(line: string): Promise<string> {
    const { code, stdout, stderr } = await lab.kubectl(line.split(' '))
    assert.equal(code, 0, stderr)
    return stdout.trim()
  }

  /** Returns the kubeconfig of a new ServiceAccount. */
  async function account(name: string): Promise<string> {
    await kubectl(`create serviceaccount ${name}`)
    // `kubectl create token` sends protobuf, which the lab's API server does not read for this kind.
    const request = join(lab.dir, 'token-request.json')
    writeFileSync(request, JSON.stringify({ apiVersion: 'authentication.k8s.io/v1', kind: 'TokenRequest', spec: {} }))
    const path = `/api/v1/namespaces/default/serviceaccounts/${name}/token`
    const { token } = JSON.parse(await kubectl(`create --raw ${path} -f ${request}`)).status
    const file = join(lab.dir, `${name}.kubeconfig`)
    writeFileSync(file, readFileSync(lab.kubeconfig, 'utf8').replace(/token: .*/, `token: ${token}`))
    return file
  }

  test('kubectl and metallbctl count the same addresses', async () => {
    assert.match((await ctl('get pool lan --no-headers')).stdout, /^lan +3\/8 /)
    const row = () => kubectl('get ipaddresspool lan -n metallb-system --no-headers')
    await waitFor(async () => /\] +3 +5 +0$/.test(await row()), 'the counters of the pool')
  })

  test("the ClusterRole of the guide gives an admin's answers, and notes on what it may not read", async () => {
    await lab.apply(/```yaml\n(.*?)```/s.exec(readFileSync('docs/reference/metallbctl.md', 'utf8'))![1]!)
    const reader = await account('reader')
    assert.equal((await ctl('status', reader)).code, 2)
    await kubectl('create clusterrolebinding reader --clusterrole metallb-status --serviceaccount default:reader')
    const [limited, full] = [await ctl('status', reader), await ctl('status')]
    assert.equal(limited.code, 0)
    const notes = /- Not known: whether the (installation is complete|memberlist keys).*\n {2}Next: .*\n\n/g
    assert.equal(limited.stdout.match(notes)?.length, 2)
    assert.equal(limited.stdout.replace(notes, ''), full.stdout)
    for (const line of ['get pools', 'get nodes', 'get addresses -o json', 'explain 192.168.10.207'])
      assert.deepEqual(await ctl(line, reader), await ctl(line))
  })

  test('a user of one namespace sees its addresses, and nothing is called fine or free', async t => {
    const developer = await account('developer')
    await kubectl('create role developer --verb list --resource services')
    await kubectl('create rolebinding developer --role developer --serviceaccount default:developer')
    const [status, addresses] = [await ctl('status', developer), await ctl('get addresses -n default', developer)]
    t.diagnostic(status.stdout + addresses.stdout + addresses.stderr)
    assert.doesNotMatch(status.stdout, /[✓✗]/)
    assert.match(addresses.stdout, /^192\.168\.10\.200 +default\/web +lan +<unknown> +<unknown> +Unknown /m)
    assert.deepEqual([status.code, addresses.code, (await ctl('explain 192.168.10.207', developer)).code], [2, 2, 2])
  })

  test('status fails while one speaker has another memberlist key', async t => {
    const secret = { namespace: 'metallb-system', name: 'memberlist' }
    const restartWith = async (data: object | undefined) => {
      await lab.kube.patch(secrets, secret, { type: 'merge', body: { data } })
      await lab.restartSpeaker('node3')
    }
    const { data } = await lab.kube.get(secrets, secret)
    await restartWith({ secretkey: btoa('another key') })
    const expected = /The speaker on node3 has another memberlist key.*Several nodes announce the same address/s
    const { code, stdout } = await waitFor(async () => {
      const output = await ctl('status')
      return expected.test(output.stdout) && output
    }, 'both problems')
    t.diagnostic(stdout)
    assert.equal(code, 1)
    await restartWith(data)
    assert.equal((await ctl('status --wait --timeout 2m')).code, 0)
  })

  test('status names a host that answers for an address, and an owner without the subnet', async t => {
    await sh(lab.node('node1'), 'ip address add 198.18.0.11/24 dev eth0')
    await lab.apply(layer2Yaml('taken', '192.168.10.2/32') + layer2Yaml('dark', '198.18.0.200/32'))
    const spec = { nodeSelectors: [{ matchLabels: { 'kubernetes.io/hostname': 'node2' } }] }
    await kubectl(`patch -n metallb-system l2advertisement dark --type merge -p ${JSON.stringify({ spec })}`)
    await lab.apply(serviceYaml('taken', 'web', 'loadBalancerIP: 192.168.10.2'))
    await lab.apply(serviceYaml('dark', 'web', 'loadBalancerIP: 198.18.0.200'))
    t.after(() => kubectl('delete service taken dark'))
    await eventually(async () => {
      const { stdout } = await ctl('status')
      assert.match(stdout, new RegExp(`^✗ Another host, ${lab.client.mac}, answers for 192.168.10.2 `, 'm'))
      assert.match(stdout, /^! Node node2 announces the service without a working link in 198.18.0.0\/24/m)
    })
  })

  test('diagnose names the memberlist address that a renumbered node has lost', async () => {
    const renumber = (from: string, to: string) =>
      lab.node('node2').exec(['sh', '-c', `ip address delete ${from}/24 dev eth0; ip address add ${to}/24 dev eth0`])
    await renumber('192.168.10.12', '192.168.10.42')
    const headline = async () => (await ctl('diagnose service default/web')).stdout.split('\nNext:')[0]!
    await waitFor(async () => /lost its memberlist address 192\.168\.10\.12/.test(await headline()), 'the cause')
    await renumber('192.168.10.42', '192.168.10.12')
    assert.equal((await ctl('status --wait --timeout 2m')).code, 0)
  })

  test('when a node dies, get --watch prints the next owner, and status names the node', async t => {
    const owner = (await lab.owner(WEB))!
    const [program = '', ...args] = command(`get address ${WEB} --watch --no-headers`, lab.kubeconfig)
    const watch = spawn(program, args)
    t.after(() => watch.kill('SIGKILL'))
    let output = ''
    watch.stdout.on('data', chunk => {
      output += chunk
    })
    const shownOwner = () => /(node\d) +Announced .*\n$/.exec(output)?.[1]
    await waitFor(() => shownOwner() === owner, 'the first row')
    await lab.kill(owner)
    await waitFor(() => ![owner, undefined].includes(shownOwner()), 'a row with another node')
    watch.kill('SIGINT')
    assert.deepEqual(await once(watch, 'close'), [0, null])
    await waitFor(async () => (await ctl('status')).stdout.includes(`The speaker on ${owner} is not`), 'the problem')
    assert.equal((await ctl('status --wait --timeout 1s')).code, 1)
    await lab.heal()
    assert.equal((await ctl('status --wait --timeout 2m')).code, 0)
  })

  test('status warns while a node has withdrawn for its dead kube-proxy', async t => {
    const warns = async () => /^! kube-proxy on node node2 fails/m.test((await ctl('status')).stdout)
    const repair = await failProxyCheck(lab, 'node2')
    await waitFor(warns, 'the warning')
    t.diagnostic((await ctl('status')).stdout)
    repair()
    await waitFor(async () => !(await warns()), 'the end of the warning')
  })
})
