/** Starts and stops controller and speakers, with the flags, service accounts and capabilities of the manifests. */
import type { ChildProcess } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { secrets } from '../../api/kubernetes/index.ts'
import { KubeError } from '../../ports/index.ts'
import { run } from '../host/command.ts'
import type { Processes, ProcessSpec } from '../host/processes.ts'
import { inside } from '../network/network.ts'
import type { NodePlan, Plan } from '../network/topology.ts'
import { nodeCommand } from '../programs.ts'
import { reportWaiting, waitFor } from '../wait.ts'
import type { ControlPlane } from './control-plane.ts'
import { CONTROLLER_POD, NAMESPACE, returnPathPod, SPEAKER_LABELS, speakerPod } from './objects.ts'

const READY_MS = 300_000
const ML_SECRET = 'memberlist'

export interface DaemonOptions {
  readonly plan: Plan
  readonly dir: string
  readonly plane: ControlPlane
  readonly processes: Processes
  /** Flags in addition to those of the manifests. */
  readonly speakerFlags: readonly string[]
  readonly controllerFlags: readonly string[]
  readonly sysNice: boolean
}

/** The delay would only slow down stops: no second controller exists. */
const CONTROLLER_FLAGS = ['--webhook-shutdown-delay=0s']
/** The wait would only slow down starts while a router is off: the lab has no rollouts. */
const SPEAKER_FLAGS = ['--bgp-ready-timeout=0s']

export class Daemons {
  readonly #options: DaemonOptions

  constructor(options: DaemonOptions) {
    this.#options = options
  }

  /** Resolves when the controller is ready. Rejects with the end of its log if it does not become ready. */
  async startController(): Promise<void> {
    const { plan, plane, controllerFlags } = this.#options
    const flags = {
      namespace: NAMESPACE,
      'pod-name': CONTROLLER_POD,
      kubeconfig: plane.kubeconfig('controller'),
      'ml-secret-name': ML_SECRET,
      deployment: 'controller',
    }
    const argv = nodeCommand('metallb', ['controller', ...flagList(flags), ...CONTROLLER_FLAGS, ...controllerFlags])
    await this.#start({ name: 'controller', netns: plan.control, argv, capabilities: [] })
  }

  /** Like the DaemonSet: with the capability NET_RAW, and the memberlist key from a mounted Secret. */
  async startSpeaker(node: NodePlan, env: Readonly<Record<string, string>> = {}): Promise<void> {
    const { plane, speakerFlags, sysNice } = this.#options
    const flags = {
      namespace: NAMESPACE,
      'pod-name': speakerPod(node.name),
      kubeconfig: plane.kubeconfig('speaker'),
      'node-name': node.name,
      'ml-bindaddr': node.address,
      'ml-labels': SPEAKER_LABELS,
      'ml-secret-key-path': await this.#mountSecret(node),
    }
    const argv = nodeCommand('metallb', ['speaker', ...flagList(flags), ...SPEAKER_FLAGS, ...speakerFlags])
    const place = { name: speakerPod(node.name), netns: node.netns, node: node.name }
    const capabilities = sysNice ? ['+net_raw', '+sys_nice'] : ['+net_raw']
    await this.#start({ ...place, argv, env, capabilities })
  }

  async startReturnPath(node: NodePlan, moreFlags: readonly string[]): Promise<void> {
    const name = returnPathPod(node.name)
    const flags = {
      namespace: NAMESPACE,
      'pod-name': name,
      kubeconfig: this.#options.plane.kubeconfig('return-path'),
      'node-name': node.name,
    }
    const argv = nodeCommand('metallb', ['return-path', ...flagList(flags), ...moreFlags])
    await this.#start({ name, netns: node.netns, node: node.name, argv, capabilities: ['+net_admin'] }, 17474)
  }

  /** Like a kubelet: sends SIGTERM, then SIGKILL after the grace period. */
  async stop(name: string): Promise<void> {
    await this.#options.processes.stop(spec => spec.name === name, 5000)
  }

  async #start(spec: ProcessSpec, probePort = 17472): Promise<void> {
    const child = await this.#options.processes.start(spec)
    const url = `http://127.0.0.1:${probePort}/readyz`
    const fetching = [...inside(spec.netns), ...nodeCommand('fetch', [url, String(READY_MS)])]
    const ready = run(fetching, { timeoutMs: 2 * READY_MS }) // `fetch` ends after READY_MS with the reason
    const failure = await reportWaiting(
      `${spec.name} to be ready`,
      Promise.race([ready.then(({ code, stderr }) => (code === 0 ? undefined : stderr)), exitOf(child)]),
    )
    if (failure !== undefined) throw new Error(this.#startupError(spec.name, failure))
  }

  #startupError(name: string, failure: string): string {
    const { processes } = this.#options
    const end = processes.log(name).trim().split('\n').slice(-12).join('\n  ')
    return `${name} did not become ready: ${failure.trim()}\n  ${end}`
  }

  /** Each node has its own copy, which is updated only when its speaker starts. */
  async #mountSecret(node: NodePlan): Promise<string> {
    const { plane, dir } = this.#options
    const secret = await waitFor(
      () =>
        plane.kube.get(secrets, { namespace: NAMESPACE, name: ML_SECRET }).catch(error => {
          if (error instanceof KubeError && error.code === 'NOT_FOUND') return undefined
          throw error
        }),
      `the controller to create the Secret ${NAMESPACE}/${ML_SECRET}`,
    )
    const path = join(dir, 'ml_secret_key', node.name)
    mkdirSync(path, { recursive: true, mode: 0o700 })
    writeFileSync(join(path, 'secretkey'), Buffer.from(secret.data?.secretkey ?? '', 'base64'), { mode: 0o600 })
    return path
  }
}

function flagList(flags: Readonly<Record<string, string>>): string[] {
  return Object.entries(flags).map(([name, value]) => `--${name}=${value}`)
}

async function exitOf(child: ChildProcess): Promise<string> {
  const [code, signal] = await once(child, 'exit')
  return `the process ended (${signal ?? `exit code ${code}`})`
}
