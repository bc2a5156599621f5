/** Real Kubernetes as a testbed. This process runs on the node of the API server, so that no fault cuts it off. */

import { cpSync, existsSync, globSync, linkSync, mkdirSync, writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { inside, must, type NodePlan } from '../../../src/lab/index.ts'
import { controllerFlags, type Options, speakerFlags } from '../../framework/faults/scenario.ts'
import { dir, kube, kubectl, plan, rolledOut, signalOn } from '../../framework/kubernetes/cluster.ts'
import { API_SERVICE } from '../../framework/kubernetes/setup/components.ts'
import { startAgain } from '../../framework/kubernetes/setup/node.ts'
import type { Testbed } from './testbed.ts'

const API_NODE = plan.nodes[0]!.name
const LOGS = join(dir, 'kept-logs')

export async function startClusterTestbed(options: Options): Promise<Testbed> {
  await install(options)
  mkdirSync(LOGS)
  const keeping = setInterval(keepLogs, 1000)
  return {
    plan,
    kube,
    kubeconfig: process.env.KUBECONFIG!,
    apiNode: API_NODE,
    setKubelet: (node, runs) => setDaemon(node, 'kubelet', runs),
    setKubeProxy: (node, runs) => setDaemon(node, 'kube-proxy', runs),
    setApiAccess,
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
    isRolledOut: async () => /successfully/.test(await kubectl('rollout', 'status', '--watch=false', 'ds/speaker')),
    saveLogs: folder => cpSync(LOGS, folder, { recursive: true }),
    async close() {
      clearInterval(keeping)
      kube.connection.close()
    },
  }
}

async function install(options: Options): Promise<void> {
  const deploy = relative(dir, 'deploy')
  const components = [
    ...(options.keepConnections ? ['keep-connections'] : []),
    ...(options.fastEndpointRemoval ? ['fast-endpoint-removal'] : []),
  ]
  const adding = (kind: string, name: string, flags: readonly string[]) => ({
    target: { kind, name },
    patch: JSON.stringify(flags.map(value => ({ op: 'add', path: '/spec/template/spec/containers/0/args/-', value }))),
  })
  const kustomization = {
    resources: [`${deploy}/native`],
    components: components.map(name => `${deploy}/${name}`),
    patches: [
      adding('DaemonSet', 'speaker', speakerFlags(options)),
      adding('Deployment', 'controller', controllerFlags(options)),
    ],
  }
  writeFileSync(join(dir, 'kustomization.yaml'), JSON.stringify(kustomization))
  await kubectl('apply', '-k', dir)
  await rolledOut()
}

async function setDaemon({ name }: NodePlan, program: string, runs: boolean): Promise<void> {
  if (runs) startAgain(join(dir, name), program)
  else await signalOn(name, new RegExp(`^${program} `), 'SIGKILL')
}

/** On the API server's own node only Pods lose it, so that the control plane keeps working. */
async function setApiAccess({ name, netns }: NodePlan, isOpen: boolean): Promise<void> {
  const rules =
    name === API_NODE ? `ct original ip daddr ${API_SERVICE} drop` : 'tcp dport 6443 drop; tcp sport 6443 drop'
  const chains = ['input', 'postrouting'].map(
    hook => `chain ${hook} { type filter hook ${hook} priority 0; ${rules}; }`,
  )
  const table = isOpen ? '' : `table ip api {\n${chains.join('\n')}\n}\n`
  await must([...inside(netns), 'nft', '-f', '-'], { input: `add table ip api\ndelete table ip api\n${table}` })
}

/** A kubelet deletes the logs of a Pod that has gone. A hard link keeps them. */
function keepLogs(): void {
  for (const file of globSync(['node*/log/kube{let,-proxy}.log', 'node*/log/pods/metallb*/*/*.log'], { cwd: dir })) {
    const link = join(LOGS, file.replace(/log\/(pods\/metallb-system_)?|_[-\w]+\/\w+/g, '').replaceAll('/', '-'))
    if (!existsSync(link)) linkSync(join(dir, file), link)
  }
}
