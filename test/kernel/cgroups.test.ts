/** The nodes of test/cluster with cgroup v2. These tests change the groups of the whole machine. */
import assert from 'node:assert/strict'
import { execFileSync, spawn } from 'node:child_process'
import { existsSync, globSync, mkdirSync, mkdtempSync, readFileSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { describe, test } from 'node:test'
import koffi from 'koffi'
import { buildNetwork, inside, run } from '../../src/lab/index.ts'
import { createCgroup, removeCgroup } from '../framework/kubernetes/setup/cgroups.ts'
import { BUSYBOX_IMAGE, KUBELET_CONFIG } from '../framework/kubernetes/setup/components.ts'
import { busyboxArchive } from '../framework/kubernetes/setup/images.ts'
import { Node } from '../framework/kubernetes/setup/node.ts'
import { type ClusterOptions, planOf, removeCluster, startRuntime } from '../framework/kubernetes/setup/start.ts'
import { until } from '../framework/until.ts'

const ROOT = '/sys/fs/cgroup'
const CLONE_NEWNS = 0x20000
const CLONE_NEWCGROUP = 0x2000000
const CLUSTER: ClusterOptions = { name: 'cgroups', nodes: 1, proxy: 'nftables' }
const MEMORY_LIMIT = String(64 * 2 ** 20)

const POD = {
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name: 'web' },
  spec: {
    containers: [
      {
        name: 'web',
        image: BUSYBOX_IMAGE,
        imagePullPolicy: 'Never',
        command: ['httpd', '-f', '-h', '/www'],
        resources: { limits: { cpu: '500m', memory: MEMORY_LIMIT } },
      },
    ],
  },
}

const read = (...path: string[]) => readFileSync(join(ROOT, ...path), 'utf8').trim()

/** Does to this process what Docker does for a privileged container. */
function enterContainer(): void {
  writeFileSync(join(ROOT, 'cgroup.subtree_control'), read('cgroup.controllers').replace(/\S+/g, '+$&'))
  mkdirSync(join(ROOT, 'container'))
  writeFileSync(join(ROOT, 'container/cgroup.procs'), String(process.pid))
  assert.equal(koffi.load(null).func('int unshare(int flags)')(CLONE_NEWNS | CLONE_NEWCGROUP), 0)
  execFileSync('sh', ['-ec', `mount --make-rprivate /; umount ${ROOT}; mount -t cgroup2 cgroup2 ${ROOT}`])
}

/** A static Pod needs no control plane, which would take minutes under emulation. */
function startStandaloneKubelet(node: Node): void {
  const config = {
    ...KUBELET_CONFIG,
    staticPodPath: join(node.dir, 'pod.json'),
    enableServer: false,
    authentication: { webhook: { enabled: false } },
    authorization: { mode: 'AlwaysAllow' },
  }
  writeFileSync(config.staticPodPath, JSON.stringify(POD))
  writeFileSync(join(node.dir, 'kubelet.json'), JSON.stringify(config))
  node.start('kubelet', { config: join(node.dir, 'kubelet.json'), 'node-ip': node.plan.address })
}

/** The logs end with the virtual machine, so an error has their last lines. */
async function waitForPod({ plan, dir }: Node): Promise<void> {
  const url = `http://${plan.podCidr.replace('0/24', '2')}/static`
  const answers = async () => (await run([...inside(plan.netns), 'curl', '--max-time', '5', url])).stdout === 'ok'
  await until(answers, 'the Pod to answer').catch(async (error: Error) => {
    const { stdout } = await run(['tail', ...globSync(join(dir, 'log/*.log'))])
    assert.fail(`${error.message}\n${stdout}`)
  })
}

describe('cgroup v2', { skip: !process.env.METALLB_TEST_GUEST && 'only npm run test:kernel runs it' }, () => {
  test('outside a container, a node gets its controllers and no process is moved', async () => {
    assert.equal(read('cgroup.subtree_control'), '')
    createCgroup('node')
    assert.equal(read('node/cgroup.controllers'), 'cpuset cpu io memory pids')
    assert.equal(readFileSync('/proc/self/cgroup', 'utf8'), '0::/\n')
    await removeCgroup('node')
  })

  test('in a container whose root group has processes and delegates nothing, a Pod runs with its limits', async t => {
    enterContainer()
    const other = spawn('sleep', ['infinity'])
    t.after(() => other.kill())
    assert.deepEqual(read('cgroup.procs').split('\n').map(Number), [process.pid, other.pid])
    assert.equal(read('cgroup.subtree_control'), '')

    const plan = planOf(CLUSTER)
    await buildNetwork(plan)
    const node = await Node.boot(plan.nodes[0]!, mkdtempSync(join(tmpdir(), 'node-')))
    const { netns } = node.plan
    assert.equal(read(netns, 'cgroup.subtree_control'), 'cpuset cpu io memory pids')
    await startRuntime(node, [await busyboxArchive()])
    startStandaloneKubelet(node)
    await waitForPod(node)
    const [pod = ''] = globSync(`${netns}/kubepods/pod*`, { cwd: ROOT })
    assert.equal(read(pod, 'memory.max'), MEMORY_LIMIT)
    assert.equal(read(pod, 'cpu.max'), '50000 100000')
    assert.match(read(pod, 'cgroup.events'), /populated 1/)

    createCgroup('second')
    assert.equal(read('second/cgroup.controllers'), read(netns, 'cgroup.controllers'))
    await removeCluster(CLUSTER)
    assert.equal(existsSync(join(ROOT, netns)), false)
  })
})
