/** The lab as a testbed. */

import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { nodes, pods } from '../../../src/api/index.ts'
import { Applier, readManifest } from '../../../src/lab/apply.ts'
import { createNode, Host, type Lab, type NodePlan, startLab } from '../../../src/lab/index.ts'
import { controllerFlags, type Options, speakerFlags } from '../../framework/faults/scenario.ts'
import type { Recorder } from '../../framework/guarantees/history.ts'
import { NAMESPACE, SERVICES } from '../workload.ts'
import { DaemonSet } from './daemon-set.ts'
import type { Testbed } from './testbed.ts'

const HEALTH_PORTS = [10_256, ...SERVICES.flatMap(({ healthCheckNodePort }) => healthCheckNodePort ?? [])]

const REMOVAL_ROLE = ['deploy/fast-endpoint-removal/role/role.yaml', 'deploy/fast-endpoint-removal/binding.yaml']

export async function startLabTestbed(name: string, options: Options, record: Recorder): Promise<Testbed> {
  const setHealthPort = healthPorts()
  const lab = await startLab({
    name,
    sysNice: true,
    notReadyAfterMs: 20_000,
    speakerFlags: [
      ...speakerFlags(options),
      '--bgp-ready-timeout=60s',
      `--keep-connections-port=${options.keepConnections ? 7948 : 0}`,
    ],
    controllerFlags: controllerFlags(options),
    prepareNode: node => setHealthPort(node, options.hasHealthPort),
  })
  if (options.fastEndpointRemoval) await new Applier(lab.kube).apply(REMOVAL_ROLE.flatMap(file => readManifest(file)))
  if (options.keepConnections) await lab.keepConnections.start()
  const speakers = new DaemonSet(lab, record)
  return {
    plan: lab.plan,
    kube: lab.kube,
    kubeconfig: lab.kubeconfig,
    async setKubelet(node, runs) {
      if (runs) await register(lab, node)
      speakers.podOn(node.name).hasKubelet = runs
    },
    async setKubeProxy(node, runs) {
      await lab.kubeProxy[runs ? 'start' : 'stop'](node.name)
      if (options.hasHealthPort) await setHealthPort(node, runs)
    },
    async setApiAccess({ name }, isOpen) {
      speakers.podOn(name).reachesApi = isOpen
      await (isOpen ? lab.reconnect(name, ['mgmt']) : lab.cut(name, ['mgmt']))
    },
    async killController() {
      const pid = lab.pid('controller')
      if (pid !== undefined) process.kill(pid, 'SIGKILL')
    },
    startController: () => lab.restartController(),
    async replaceSpeaker({ name }) {
      speakers.podOn(name).isDeleted = true
    },
    beginRollout: async () => speakers.beginRollout(),
    isRolledOut: async () => speakers.isRolledOut,
    saveLogs: folder => cpSync(join(lab.dir, 'logs'), folder, { recursive: true }),
    close() {
      speakers.stop()
      return lab.close()
    },
    setHealthPort,
    renumber: ({ name }, address) => lab.renumber(name, address),
  }
}

/** A kubelet that starts creates its Node if it is missing. */
async function register({ kube }: Lab, node: NodePlan): Promise<void> {
  if ((await kube.list(nodes)).some(({ metadata }) => metadata.name === node.name)) return
  await kube.delete(pods, { namespace: NAMESPACE, name: `speaker-${node.name}` })
  await createNode(kube, node)
}

function healthPorts(): (node: NodePlan, isOpen: boolean) => Promise<void> {
  const servers = new Map<NodePlan, ChildProcess>()
  return async (node, isOpen) => {
    servers.get(node)?.kill('SIGKILL')
    if (!isOpen) return
    const argv = [process.execPath, `${import.meta.dirname}/health-ports.ts`, ...HEALTH_PORTS.map(String)]
    const server = new Host(node).start(argv)
    servers.set(node, server)
    await once(server.stdout!, 'data')
  }
}
