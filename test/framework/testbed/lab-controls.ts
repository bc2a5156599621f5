import { nodes, pods } from '../../../src/api/index.ts'
import { createNode, type Lab, type NodePlan } from '../../../src/lab/index.ts'
import type { Controls } from '../faults/controls.ts'
import type { DaemonSet } from './daemon-set.ts'
import type { HealthPorts } from './health-ports.ts'

export function labControls(lab: Lab, speakers: DaemonSet, healthPorts: HealthPorts): Controls {
  function kill(program: string): void {
    const pid = lab.pid(program)
    if (pid !== undefined) process.kill(pid, 'SIGKILL')
  }

  return {
    plan: lab.plan,
    kube: lab.kube,
    async stopPrograms(node, signal) {
      Object.assign(speakers.podOn(node.name), { hasKubelet: false, signal })
      await lab.kubeProxy.stop(node.name)
      lab.stopPrograms(node.name, signal)
      healthPorts.signal(node, 'SIGKILL')
    },
    async startPrograms(node) {
      await register(lab, node)
      await lab.startPods(node.name)
      speakers.podOn(node.name).signal = undefined
      // The agent gets ready only with the API server, and the next fault may end it before that.
      lab.keepConnections.startOn(node.name).catch(() => {})
    },
    async setKubelet({ name }, runs) {
      await lab.kubeletPort[runs ? 'open' : 'close'](name)
      speakers.podOn(name).hasKubelet = runs
    },
    async setKubeProxy(node, runs) {
      await lab.kubeProxy[runs ? 'start' : 'stop'](node.name)
      await healthPorts.followKubeProxy(node, runs)
    },
    async setNodeFrozen(node, isFrozen) {
      const pod = speakers.podOn(node.name)
      if (isFrozen) pod.signal = 'SIGSTOP'
      else if (pod.signal === 'SIGSTOP') pod.signal = undefined
      healthPorts.signal(node, isFrozen ? 'SIGSTOP' : 'SIGCONT')
      await (isFrozen ? lab.freeze(node.name) : lab.thaw(node.name))
    },
    async signalSpeaker({ name }, signal) {
      const speaker = `speaker-${name}`
      if (signal === 'SIGKILL') kill(speaker)
      else if (signal === 'SIGCONT') await lab.thaw(speaker)
      else if (lab.pid(speaker) !== undefined) lab.freeze(speaker)
    },
    reportAddress: ({ name }) => lab.reportStatus(name),
    async setApiAccess({ name }, isOpen) {
      speakers.podOn(name).reachesApi = isOpen
      await (isOpen ? lab.reconnect(name, ['mgmt']) : lab.cut(name, ['mgmt']))
    },
    setApiServer: runs => lab.apiserver[runs ? 'start' : 'stop'](),
    killController: async () => kill('controller'),
    startController: () => lab.restartController(),
    async replaceSpeaker({ name }) {
      speakers.podOn(name).isDeleted = true
    },
    beginRollout: async () => speakers.beginRollout(),
    setHealthPort: (node, isOpen) => healthPorts.set(node, isOpen),
  }
}

/** A kubelet that starts creates its Node if it is missing. */
async function register({ kube }: Lab, node: NodePlan): Promise<void> {
  if ((await kube.list(nodes)).some(({ metadata }) => metadata.name === node.name)) return
  await kube.delete(pods, { namespace: 'metallb-system', name: `speaker-${node.name}` })
  await createNode(kube, node)
}
