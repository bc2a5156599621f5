/** What clients and metallbctl see beside an imitation of Calico's eBPF data plane, and when kube-proxy is removed. */
import assert from 'node:assert/strict'
import { text as readAll } from 'node:stream/consumers'
import { after, before, describe, type TestContext, test } from 'node:test'
import { type Lab, ownerOf, SERVICE_RANGE, startLab, waitFor } from '../../../src/lab/index.ts'
import { KUBE_PROXY_PORT } from '../../../src/ports/index.ts'
import { type SpeakerState, STATE_PATH } from '../../../src/speaker-api/index.ts'
import { CalicoEbpf } from '../../framework/lab/calico-ebpf.ts'
import { metallbctl, metallbctlOnNode, sh } from '../../framework/lab/commands.ts'
import { whyNoRoot } from '../../framework/skip.ts'
import { HealthPorts } from '../../framework/testbed/health-ports.ts'
import { OpenConnections } from '../../framework/traffic/connections/index.ts'
import { layer2Yaml, podYaml, serviceYaml } from '../../framework/workloads/index.ts'

const NODES = ['node1', 'node2', 'node3']
const ADDRESS = SERVICE_RANGE.split('-')[0]!
const ALL_ALIVE = { alive: 10, broken: 0, hung: 0 }
/** The lab's port-forward connects to the node's address, and the agent listens on loopback. */
const FORWARD_TO_AGENT = `sysctl -qw net.ipv4.conf.all.route_localnet=1
  nft 'table ip agent { chain in { type nat hook prerouting priority 0; tcp dport 17474 dnat to 127.0.0.1; }; }'`

/** Returns the node that announces the Service. */
async function createService(lab: Lab): Promise<string> {
  await lab.apply(layer2Yaml('lan', SERVICE_RANGE) + podYaml('web', 'web', 'node1') + serviceYaml('web', 'web'))
  const curl = ['curl', '-m1', '--noproxy', '*', ADDRESS]
  await waitFor(async () => (await lab.client.exec(curl)).code === 0, 'the Service to answer')
  return await waitFor(() => lab.owner(ADDRESS), 'an owner')
}

async function openConnections(t: TestContext, lab: Lab): Promise<OpenConnections> {
  const connections = await OpenConnections.open(lab.client, [ADDRESS], ALL_ALIVE.alive)
  t.after(() => connections.close())
  return connections
}

async function forwardingOn(lab: Lab, node: string): Promise<string | undefined> {
  const curl = ['curl', '-sk', '-H', 'Authorization: Bearer admin-token', `https://127.0.0.1:9120${STATE_PATH}`]
  const state: SpeakerState = JSON.parse((await lab.node(node).exec(curl)).stdout)
  return state.speaker.reports?.[node]?.forwarding
}

async function allPassTheCheck(lab: Lab): Promise<void> {
  for (const node of NODES)
    await waitFor(async () => (await forwardingOn(lab, node)) === 'confirmed', `${node} to pass the check`)
}

/** Watches the client's ARP table, because `arping` shows the node that answers on the owner's behalf meanwhile. */
async function clientStaysDuringRestarts(lab: Lab, owner: string, nodes: Iterable<string>): Promise<void> {
  const monitor = lab.client.start(['ip', 'monitor', 'neigh'])
  const changes = readAll(monitor.stdout!)
  for (const node of nodes) {
    await lab.restartSpeaker(node)
    await waitFor(async () => (await ownerOf(ADDRESS, lab.router, lab.plan.nodes)) === owner, `${owner} to answer`)
  }
  monitor.kill()
  const entries = (await changes) + (await sh(lab.client, 'ip neigh'))
  const used = lab.plan.nodes.filter(({ mac }) => entries.includes(`${ADDRESS} dev eth0 lladdr ${mac}`))
  assert.deepEqual(
    used.map(({ name }) => name),
    [owner],
  )
}

describe("beside Calico's eBPF data plane", { skip: whyNoRoot() }, () => {
  let lab: Lab
  let calico: CalicoEbpf
  let owner: string

  before(async () => {
    lab = await startLab({ name: 'ebpf' })
    owner = await createService(lab)
    calico = await CalicoEbpf.install(lab)
    await allPassTheCheck(lab)
  })
  after(() => lab?.close())

  test('diagnose does not fail a healthy Service', async () => {
    const { code, text } = await metallbctlOnNode(lab, ['diagnose', 'service', 'default/web'])
    assert.equal(code, 0, text)
    assert.doesNotMatch(text, /spoofing/)
  })

  test('status names the data plane', async () => {
    assert.match((await metallbctlOnNode(lab, ['status'])).text, /Calico replaces kube-proxy/)
  })

  test('a node keeps its clients without Felix, also when its speaker restarts', async t => {
    const connections = await openConnections(t, lab)
    await calico.setFelix(owner, false)
    t.after(() => calico.setFelix(owner, true))
    await waitFor(async () => (await forwardingOn(lab, owner)) !== 'confirmed', 'the next check')
    assert.equal(await forwardingOn(lab, owner), 'unknown')
    await clientStaysDuringRestarts(lab, owner, [owner])
    assert.deepEqual(await connections.count(), ALL_ALIVE)
    assert.doesNotMatch(lab.logs(`speaker-${owner}`), /noNodeForwards/)
  })

  test('drain does not claim that a node in use has no connections', async t => {
    await lab.keepConnections.start()
    await sh(lab.node(owner), FORWARD_TO_AGENT)
    await openConnections(t, lab)
    const { code, text } = await metallbctl(lab, ['drain', owner, '--wait-for-connections', '--timeout=30s'])
    assert.match(text, /connections cannot be counted.*Calico replaces kube-proxy/s)
    assert.notEqual(code, 0)
  })
})

test('a rollout just after the health port has closed on all nodes moves no client', { skip: whyNoRoot() }, async t => {
  const ports = new HealthPorts({ ports: [KUBE_PROXY_PORT] })
  const lab = await startLab({ name: 'closed', prepareNode: node => ports.set(node, true) })
  t.after(() => lab.close())
  await allPassTheCheck(lab)
  const owner = await createService(lab)
  const connections = await openConnections(t, lab)
  for (const node of lab.plan.nodes) await ports.set(node, false)
  await clientStaysDuringRestarts(lab, owner, new Set([owner, ...NODES]))
  assert.deepEqual(await connections.count(), ALL_ALIVE)
})
