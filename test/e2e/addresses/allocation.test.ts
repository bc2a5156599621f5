/** Allocations stay unique and unchanged when the controller is killed, and with two controllers. */
import assert from 'node:assert/strict'
import { type ChildProcess, spawn } from 'node:child_process'
import { once } from 'node:events'
import { after, before, describe, test } from 'node:test'
import { pods, services } from '../../../src/api/kubernetes/index.ts'
import { type Lab, nodeCommand, startLab, waitFor } from '../../../src/lab/index.ts'
import { ipsOf, whyNoLab } from '../../framework/lab/harness.ts'
import { poolYaml } from '../../framework/workloads/index.ts'

const skip = whyNoLab() ?? false
const COUNT = 1000
const POOL = poolYaml('wide', '10.99.0.0/21')

describe('allocation', { skip }, () => {
  let lab: Lab

  before(async () => {
    lab = await startLab({ name: 'alloc2', nodes: 1 })
    await lab.apply(POOL)
  })
  after(() => lab?.close())

  async function create(prefix: string, count: number): Promise<void> {
    let next = 0
    const worker = async () => {
      for (let index = next++; index < count; index = next++)
        await lab.kube.create(services, {
          metadata: { namespace: 'default', name: `${prefix}-${index}` },
          spec: { type: 'LoadBalancer', ports: [{ port: 80 }] },
        })
    }
    await Promise.all(Array.from({ length: 8 }, worker))
  }

  /** The address of every Service that has one. Fails if two Services have the same. */
  async function addresses(): Promise<Map<string, string>> {
    const listed = await lab.kube.list(services, { namespace: 'default' })
    const found = new Map(listed.flatMap(service => ipsOf(service).map(ip => [service.metadata.name, ip] as const)))
    assert.equal(new Set(found.values()).size, found.size, 'two Services have the same address')
    return found
  }

  function assertKept(before: ReadonlyMap<string, string>, after: ReadonlyMap<string, string>): void {
    for (const [name, address] of before) assert.equal(after.get(name), address, `the address of ${name} changed`)
  }

  test('after the controller crashes during 1,000 creations all addresses are unique, and none changed', async () => {
    const creating = create('killed', COUNT)
    await waitFor(
      async () => (await addresses()).size >= COUNT / 4,
      'a quarter of the Services to have an address',
      60_000,
    )
    process.kill(lab.pid('controller')!, 'SIGKILL')
    const before = await addresses()
    assert.ok(before.size < COUNT, 'the controller must be killed before it is done')
    await lab.restartController()
    await creating
    await waitFor(async () => (await addresses()).size >= COUNT, 'all Services to have an address', 60_000)
    assertKept(before, await addresses())
  })

  test('of two controllers one is active; the other takes over after a crash and changes no address', async () => {
    const before = await addresses()
    const second = await startSecond(lab)
    await create('both', 100)
    await waitFor(async () => (await addresses()).size >= before.size + 100, 'all Services to have an address', 30_000)
    const between = await addresses()
    assertKept(before, between)
    assert.ok(!second.log().includes('ipAllocated'), 'only the active controller allocates addresses')
    process.kill(lab.pid('controller')!, 'SIGKILL')
    await create('after', 20)
    await waitFor(
      async () => (await addresses()).size >= between.size + 20,
      'the second controller to take over',
      60_000,
    )
    assertKept(between, await addresses())
    await second.stop()
  })
})

/** Starts another controller for the same cluster, outside the lab's network. */
async function startSecond(lab: Lab) {
  const [namespace, name] = ['metallb-system', 'controller-1']
  const spec = { nodeName: 'control', containers: [{ name: 'controller', image: 'metallb:lab' }] }
  await lab.kube.create(pods, { metadata: { namespace, name }, spec })
  const flags = ['--port=0', '--health-probe-port=17498', '--webhook-mode=disabled', `--namespace=${namespace}`]
  const argv = nodeCommand('metallb', ['controller', ...flags, `--pod-name=${name}`, `--kubeconfig=${lab.kubeconfig}`])
  const child: ChildProcess = spawn(argv[0]!, argv.slice(1), { stdio: ['ignore', 'pipe', 'inherit'] })
  let log = ''
  child.stdout!.on('data', chunk => {
    log += String(chunk)
  })
  await waitFor(() => log.includes('Starting Manager'), 'the second controller to start')
  const stop = async () => {
    child.kill('SIGTERM')
    if (child.exitCode === null) await once(child, 'exit')
  }
  return { log: () => log, stop }
}
