/** `metallbctl diagnose` in a healthy lab, from a bundle, and with --watch. run.ts provokes the faults. */

import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { join } from 'node:path'
import { after, before, describe, test } from 'node:test'
import { inside, must, run, waitFor } from '../../src/lab/index.ts'
import { eventually } from '../framework/eventually.ts'
import { METALLBCTL } from '../framework/lab/commands.ts'
import { whyNoLab } from '../framework/lab/harness.ts'
import { BIRD } from '../framework/routers/bird.ts'
import { whyNotInstalled } from '../framework/skip.ts'
import { peerYaml } from '../framework/workloads/index.ts'
import { askOnce, becomesHealthy, expectRight, HEALTHY } from './fault.ts'
import { service } from './objects.ts'
import { buildLabScene, type LabScene, SERVICES } from './scene.ts'
import { hasAddress } from './symptoms.ts'

describe('metallbctl diagnose', { skip: whyNoLab() ?? whyNotInstalled(BIRD) ?? false }, () => {
  let scene: LabScene

  before(async () => {
    scene = await buildLabScene('diagnose')
  })
  after(() => scene?.close())

  for (const service of SERVICES)
    test(`nothing is wrong with the healthy Service ${service}`, () =>
      becomesHealthy(scene, 'service', `default/${service}`))

  for (const words of [['node', 'node1'], ['peer', 'tor'], ['config']])
    test(`nothing is wrong with ${words.join(' ')}`, () => becomesHealthy(scene, ...words))

  for (const [protocol, service] of Object.entries({ arp: 'web', ndp: 'six' }))
    test(`probe ${protocol} names the MAC of the owner`, async () => {
      const { mac } = scene.lab.node(await scene.ownerOf(service))
      const probe = scene.command('probe', protocol, await scene.addressOf(service))
      await waitFor(async () => (await run(probe)).stdout.includes(mac), `an answer from ${mac}`)
    })

  test('the program of a healthy Service sees at most three connections and three datagrams', async t => {
    const [program = '', ...args] = inside(scene.lab.netns('pod.default.web-1'))
    const server = spawn(program, [...args, process.execPath, 'test/faults/count-visits.ts'])
    t.after(() => server.kill('SIGKILL'))
    let visits = ''
    server.stdout.on('data', chunk => {
      visits += chunk
    })
    await waitFor(() => visits.includes('listening'), 'the server')
    await scene.kubectl('label', 'pod', 'web-1', 'role=syslog')
    const ports = ['TCP', 'UDP'].map(protocol => ({ name: protocol.toLowerCase(), port: 514, protocol }))
    t.after(await scene.create(service('syslog', { selector: { role: 'syslog' }, ports })))
    const connect = `: > /dev/tcp/${await scene.addressOf('syslog')}/514`
    await waitFor(
      async () => (await scene.attempt('client', 'timeout', '2', 'bash', '-c', connect)).code === 0,
      'syslog',
    )
    await waitFor(() => visits.includes('connection'), 'the first visit')
    await eventually(async () => {
      visits = ''
      expectRight(await askOnce(scene, ['service', 'default/syslog'], HEALTHY))
    })
    const counts = ['connection', 'datagram'].map(kind => visits.split(kind).length - 1)
    assert.ok(
      counts.every(count => count > 0 && count <= 3),
      `${counts}`,
    )
  })

  test('a bundle has no password, and gives the same verdict without the cluster', async t => {
    const password = 'correct-horse-battery'
    const spec = `password: ${password}, nodeSelectors: [{ matchLabels: { rack: z } }]`
    const copy = 'annotations: { example.com/copy: former-password }'
    t.after(await scene.create(peerYaml('spare', '192.168.10.2', spec, copy)))
    t.after(await scene.service('orphan', 'nothing'))
    await hasAddress(scene, 'orphan')
    const live = await askOnce(scene, ['service', 'default/orphan'], {
      phase: 'announcement',
      says: /app=nothing/,
    })
    expectRight(live)
    const file = join(scene.lab.dir, 'bundle.tgz')
    await must(scene.command('bundle', '--service', 'default/orphan', '--output', file))
    const content = await must(['tar', '-xzOf', file])
    assert.ok(content.includes('spare') && !content.includes(password) && !content.includes('former-password'))
    const { stdout } = await run([...METALLBCTL, 'diagnose', 'service', 'default/orphan', '-o', 'json', '-f', file])
    assert.deepEqual(JSON.parse(stdout).verdict, live.verdict)
  })

  test('of six diagnoses at once, none calls an unreachable Service healthy', async t => {
    t.after(await scene.filter(await scene.ownerOf(), 'prerouting', 'iifname eth0 tcp dport 80 drop', -300))
    const all = await Promise.all(Array.from({ length: 6 }, () => scene.diagnose(['service', 'default/web'])))
    for (const { verdict } of all) assert.match(verdict.status, /fail|unknown/, verdict.summary)
  })

  test('--watch prints that the owner changes, and a summary at Ctrl-C', async t => {
    const owner = await scene.ownerOf()
    const [program = '', ...args] = scene.command('diagnose', 'service', 'default/web', '--watch')
    const watch = spawn(program, args)
    t.after(() => watch.kill('SIGKILL'))
    let output = ''
    watch.stdout.on('data', chunk => {
      output += chunk
    })
    const printed = (text: string) => waitFor(() => output.includes(text), text)
    await printed(`${owner}, by layer 2, announces it`)
    const excluded = (value: string | null) => ({
      metadata: { labels: { 'node.kubernetes.io/exclude-from-external-load-balancers': value } },
    })
    t.after(await scene.patch(`node ${owner}`, excluded(''), excluded(null)))
    await printed(`${owner}, by layer 2, does not announce it`)
    watch.kill('SIGINT')
    await printed('Summary')
    assert.doesNotMatch(output, /nothing changed/)
  })
})
