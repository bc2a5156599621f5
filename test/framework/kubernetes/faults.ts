/** Faults on the cluster of this test process, whatever is installed on it. */
import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { NodePlan } from '../../../src/lab/index.ts'
import type { Controls } from '../faults/controls.ts'
import { Injector } from '../faults/injector.ts'
import { setTable } from '../faults/network.ts'
import { kube, kubectl, plan } from './cluster.ts'
import { ALL_PROCESSES, machine, onAllMachines, SPEAKER } from './machine.ts'
import { setFrozen } from './setup/cgroups.ts'
import { API_SERVICE } from './setup/components.ts'

const API_NODE = plan.nodes[0]!.name

export const controls: Controls = {
  plan,
  kube,
  apiNode: API_NODE,
  async stopPrograms({ name, netns }, signal) {
    await machine(name).signal(ALL_PROCESSES, signal)
    setFrozen(netns, false) // with cgroup v1, a frozen process does not end
    if (signal === 'SIGKILL') await machine(name).stopKubernetes()
  },
  startPrograms: ({ name }) => machine(name).startRuntimeAndControlPlane(),
  setKubelet: (node, runs) => setDaemon(node, 'kubelet', runs),
  setKubeProxy: (node, runs) => setDaemon(node, 'kube-proxy', runs),
  setNodeFrozen: async ({ netns }, isFrozen) => setFrozen(netns, isFrozen),
  async signalSpeaker({ name }, signal) {
    await machine(name).signal(SPEAKER, signal)
  },
  reportAddress,
  setApiAccess,
  async setApiServer(runs) {
    await onAllMachines(one => (runs ? one.startRuntimeAndControlPlane() : one.kill(/^kube-apiserver /)))
  },
  async killController() {
    await kubectl('delete', 'pods', '--selector=component=controller', '--force')
  },
  async startController() {}, // the Deployment has done it
  async replaceSpeaker({ name }) {
    const selectors = ['--selector=component=speaker', `--field-selector=spec.nodeName=${name}`]
    await kubectl('delete', 'pods', ...selectors, '--wait=false')
  },
  async beginRollout() {
    await kubectl('rollout', 'restart', 'daemonset/speaker')
  },
}

export const faults = new Injector(controls)

function setDaemon({ name }: NodePlan, program: string, runs: boolean): Promise<void> {
  return runs ? machine(name).startMissing(program) : machine(name).kill(new RegExp(`^${program} `))
}

async function reportAddress(node: NodePlan): Promise<void> {
  const file = join(machine(node.name).dir, 'kubelet.command')
  writeFileSync(file, readFileSync(file, 'utf8').replace(/--node-ip=[\d.]+/, `--node-ip=${node.address}`))
  await setDaemon(node, 'kubelet', false)
  await setDaemon(node, 'kubelet', true)
}

/** On the API server's own node only Pods lose it, so that the control plane keeps working. */
function setApiAccess(node: NodePlan, isOpen: boolean): Promise<void> {
  const rules =
    node.name === API_NODE ? `ct original ip daddr ${API_SERVICE} drop` : 'tcp dport 6443 drop; tcp sport 6443 drop'
  const chains = ['input', 'postrouting'].map(
    hook => `chain ${hook} { type filter hook ${hook} priority 0; ${rules}; }`,
  )
  return setTable(node, 'api', isOpen ? [] : chains)
}
