/** The lab as a testbed. */
import { cpSync } from 'node:fs'
import { join } from 'node:path'
import { readManifest } from '../../../src/lab/cluster/apply.ts'
import { type Lab, type LabOptions, startLab, waitFor } from '../../../src/lab/index.ts'
import { Injector } from '../faults/injector.ts'
import { DaemonSet } from './daemon-set.ts'
import { HealthPorts } from './health-ports.ts'
import { labControls } from './lab-controls.ts'
import { type Flags, type Settings, Testbed } from './testbed.ts'

/** Real Kubernetes ignores what these add to the settings. */
export interface LabSettings extends Settings, Pick<LabOptions, 'nodes' | 'sysNice' | 'notReadyAfterMs'> {
  readonly name: string
  /** The health ports of kube-proxy, and whether they are open without the fault `health-port-opens`. */
  readonly healthPorts?: { readonly ports: readonly number[]; readonly areOpen: boolean }
  /** Is called when a speaker's Pod would be deleted. The lab keeps the object. */
  readonly onSpeakerReplaced?: (node: string) => void
}

const TIMEOUT_MS = 30_000
const ROLLOUT_MS = 240_000
const REMOVAL_ROLE = ['deploy/fast-endpoint-removal/role/role.yaml', 'deploy/fast-endpoint-removal/binding.yaml']

export async function startLabTestbed(settings: LabSettings): Promise<Testbed> {
  const { components = [] } = settings
  const healthPorts = new HealthPorts(settings.healthPorts)
  const options = {
    ...settings,
    ...flagsOf(settings),
    prepareNode: healthPorts.followKubeProxy.bind(healthPorts),
  }
  const lab = await startLab(options)
  const testbed = new LabTestbed(lab, settings, options, healthPorts)
  try {
    if (components.includes('fast-endpoint-removal')) await testbed.apply(REMOVAL_ROLE.flatMap(readManifest))
    if (components.includes('keep-connections')) await lab.keepConnections.start()
  } catch (error) {
    await testbed.close()
    throw error
  }
  return testbed
}

/** With the flags that the manifests would add. */
function flagsOf({ speakerFlags = [], controllerFlags = [], components = [] }: Settings) {
  return {
    speakerFlags: [
      '--bgp-ready-timeout=60s',
      ...(components.includes('keep-connections') ? ['--keep-connections-port=7948'] : []),
      ...speakerFlags,
    ],
    controllerFlags: [
      ...(components.includes('fast-endpoint-removal') ? ['--fast-endpoint-removal'] : []),
      ...controllerFlags,
    ],
  }
}

class LabTestbed extends Testbed {
  readonly #lab: Lab
  readonly #speakers: DaemonSet
  readonly #healthPorts: HealthPorts
  readonly #settings: Settings
  /** The lab reads these lists whenever it starts a daemon. */
  readonly #flags: Record<keyof Flags, string[]>

  constructor(lab: Lab, settings: LabSettings, flags: Record<keyof Flags, string[]>, healthPorts: HealthPorts) {
    const speakers = new DaemonSet(lab, settings.onSpeakerReplaced)
    const controls = labControls(lab, speakers, healthPorts)
    super(controls, new Injector(controls), lab.kubeconfig)
    this.#lab = lab
    this.#speakers = speakers
    this.#healthPorts = healthPorts
    this.#settings = settings
    this.#flags = flags
  }

  waitFor<T>(condition: () => T | Promise<T>, what: string) {
    return waitFor(condition, what, TIMEOUT_MS)
  }

  async setFlags(flags: Flags): Promise<void> {
    const { speakerFlags, controllerFlags } = flagsOf({ ...this.#settings, ...flags })
    if (flags.controllerFlags !== undefined) {
      this.#flags.controllerFlags.splice(0, Infinity, ...controllerFlags)
      await this.#lab.restartController()
    }
    if (flags.speakerFlags !== undefined) {
      this.#flags.speakerFlags.splice(0, Infinity, ...speakerFlags)
      this.#speakers.beginRollout()
    }
    await this.rolledOut()
  }

  async rolledOut(): Promise<void> {
    await waitFor(() => this.#speakers.isRolledOut, 'the speakers to be ready', ROLLOUT_MS)
  }

  speakerLog(node: string): string[] {
    return this.#lab.logs(`speaker-${node}`).trimEnd().split('\n')
  }

  saveLogs(folder: string): void {
    cpSync(join(this.#lab.dir, 'logs'), folder, { recursive: true })
  }

  close(): Promise<void> {
    this.#speakers.stop()
    for (const node of this.plan.nodes) this.#healthPorts.signal(node, 'SIGKILL')
    return this.#lab.close()
  }
}
