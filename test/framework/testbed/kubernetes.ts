/** Real Kubernetes as a testbed. */
import { writeFileSync } from 'node:fs'
import { join, relative } from 'node:path'
import { dir, emptyCluster, kubectl, rolledOut } from '../kubernetes/cluster.ts'
import { speakerLog } from '../kubernetes/daemons.ts'
import { controls, faults } from '../kubernetes/faults.ts'
import { keepLogs, saveLogs } from '../kubernetes/logs.ts'
import { until } from '../until.ts'
import { type Flags, type Settings, Testbed } from './testbed.ts'

export async function startKubernetesTestbed(settings: Settings): Promise<Testbed> {
  await emptyCluster()
  await install(settings)
  return new KubernetesTestbed(settings)
}

class KubernetesTestbed extends Testbed {
  readonly #keeping = keepLogs()
  #settings: Settings

  constructor(settings: Settings) {
    super(controls, faults, process.env.KUBECONFIG!)
    this.#settings = settings
  }

  setFlags(flags: Flags): Promise<void> {
    this.#settings = { ...this.#settings, ...flags }
    return install(this.#settings)
  }

  waitFor = until
  rolledOut = rolledOut
  speakerLog = speakerLog
  saveLogs = saveLogs

  close(): Promise<void> {
    clearInterval(this.#keeping)
    return faults.repairAll()
  }
}

async function install({ speakerFlags = [], controllerFlags = [], components = [] }: Settings): Promise<void> {
  const deploy = relative(dir, 'deploy')
  const adding = (kind: string, name: string) => (value: string) => ({
    target: { kind, name },
    patch: JSON.stringify([{ op: 'add', path: '/spec/template/spec/containers/0/args/-', value }]),
  })
  const kustomization = {
    resources: [`${deploy}/native`],
    components: components.map(name => `${deploy}/${name}`),
    patches: [
      ...speakerFlags.map(adding('DaemonSet', 'speaker')),
      ...controllerFlags.map(adding('Deployment', 'controller')),
    ],
  }
  writeFileSync(join(dir, 'kustomization.yaml'), JSON.stringify(kustomization))
  await kubectl('apply', '-k', dir)
  await rolledOut()
}
