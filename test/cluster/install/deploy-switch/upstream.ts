/** The installation of upstream that a row of the table names. */
import { mkdirSync, writeFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { stringify } from 'yaml'
import { must } from '../../../../src/lab/index.ts'
import { type Container, type Manifest, parseManifests } from '../../../framework/deploy/manifests.ts'
import { configure, dir, emptyCluster, kubectl, NAMESPACE, shell } from '../../../framework/kubernetes/cluster.ts'
import { until } from '../../../framework/until.ts'
import { readUpstream } from '../../../framework/upstream-files.ts'
import { withImagesFromValues, writeUpstreamChart } from '../../shared/upstream-release.ts'
import { type Installation, nameOf } from './table.ts'

/** A setting of the user's, which a switch must keep. */
export const LOG_LEVEL = 'warn'

/** Upstream's Pods are ready after 10 to 20 s, which would be most of the table's time. */
const QUICK_PROBE = { initialDelaySeconds: 1, periodSeconds: 1 }
/**
 * Only this delay keeps a rollout from stopping the next node's Pod before this one has its BGP session. So it stays
 * within upstream's 10 to 20 s, and FRR, which starts slowly on a busy machine, gets the longest.
 */
const NODE_POD_DELAY_SECONDS = { native: 10, frr: 20, 'frr-k8s': 10 }

export class Upstream {
  readonly row: Installation
  readonly namespace: string
  readonly release: string
  /** The user's own files are here. */
  readonly folder: string

  constructor(row: Installation) {
    this.row = row
    this.namespace = row.release?.namespace ?? NAMESPACE
    this.release = row.release?.name ?? 'metallb'
    this.folder = join(dir, nameOf(row))
  }

  async install(): Promise<void> {
    mkdirSync(this.folder, { recursive: true })
    if (this.row.source === 'chart') await this.helmUpgrade()
    else {
      this.write('kustomization.yaml', { resources: [basename(this.filesOf())] })
      await kubectl('apply', '--kustomize', this.folder)
    }
    await this.rolledOut()
  }

  /** Writes the chart or the manifests of a release in the row's mode, and returns the path. */
  filesOf(version = this.row.version): string {
    const { source, mode } = this.row
    const path = join(this.folder, `metallb-${version}`)
    if (source === 'chart') {
      const file = mode === 'native' ? 'chart-native-rendered.yaml' : 'chart-rendered.yaml'
      return writeUpstreamChart(path, version, text => withImagesFromValues(this.#adapt(text)), file)
    }
    writeFileSync(`${path}.yaml`, this.#adapt(readUpstream(`metallb-${mode}.yaml`, version)))
    return `${path}.yaml`
  }

  /** Gives the release this version of upstream's chart, with the user's values and these on top. */
  async helmUpgrade(version?: string, values: object = {}): Promise<void> {
    const files = [this.values(), values].map((content, index) => this.write(`values-${index}.yaml`, content))
    // Upstream's controller overwrites a caBundle that its chart sets until 0.14.
    const flags = `--namespace=${this.namespace} --create-namespace --force-conflicts --values=${files.join()}`
    await shell(`helm upgrade --install ${this.release} ${this.filesOf(version)} ${flags}`)
  }

  /** Argo CD, Flux and Talos delete the objects that their manifests no longer have. */
  async applyAndPrune(former: string, wanted: string, flags: readonly string[]): Promise<void> {
    await must(['kubectl', 'apply', `--namespace=${this.namespace}`, '--filename=-', ...flags], { input: wanted })
    const namesIn = (text: string) => parseManifests(text).map(({ kind, metadata }) => `${kind}/${metadata.name}`)
    const kept = new Set(namesIn(wanted))
    const removed = namesIn(former).filter(name => !kept.has(name))
    if (removed.length > 0) await this.kubectl('delete', '--ignore-not-found', ...removed)
  }

  /** Returns the path of the file. */
  write(name: string, content: object): string {
    const path = join(this.folder, name)
    writeFileSync(path, stringify(content))
    return path
  }

  async remove(): Promise<void> {
    if (this.namespace !== NAMESPACE) await kubectl('delete', 'namespace', this.namespace)
    await emptyCluster()
  }

  kubectl(...args: string[]): Promise<string> {
    return kubectl(`--namespace=${this.namespace}`, ...args)
  }

  /** Applies objects of MetalLB in the installation's namespace. */
  configure(yaml: string): Promise<void> {
    return configure(yaml.replaceAll(NAMESPACE, this.namespace))
  }

  workloads(output: string): Promise<string> {
    return this.kubectl('get', 'deployments,daemonsets', `--output=${output}`)
  }

  /** What must be the same again after the way back. */
  installed(): Promise<string> {
    const images = `{.spec.template.spec.containers[*]['image', 'imagePullPolicy']}`
    return this.workloads(`jsonpath={range .items[*]}{.metadata.name} {.spec.replicas} ${images}{"\\n"}{end}`)
  }

  async rolledOut(): Promise<void> {
    await this.kubectl('rollout', 'status', 'deployments,daemonsets', '--timeout=4m').catch(async error => {
      throw new Error(`${error.message}\n${await this.kubectl('get', 'pods,events')}`)
    })
    const ending = () => this.kubectl('get', 'pods', '--output=jsonpath={..deletionTimestamp}')
    await until(async () => (await ending()) === '', 'the old Pods to end')
  }

  /** The user's values. The rendered file ignores them, and our chart reads them in a switch. */
  values(): object {
    const isNative = this.row.mode === 'native'
    return {
      controller: { readinessProbe: QUICK_PROBE },
      speaker: {
        logLevel: LOG_LEVEL,
        readinessProbe: { periodSeconds: 1 },
        frr: isNative ? { enabled: false } : undefined,
      },
    }
  }

  #adapt(text: string): string {
    const objects = parseManifests(this.#rename(text))
    const nodeProbe = { ...QUICK_PROBE, initialDelaySeconds: NODE_POD_DELAY_SECONDS[this.row.mode] }
    for (const object of objects)
      for (const { readinessProbe = {} } of containersOf(object))
        Object.assign(readinessProbe, object.kind === 'DaemonSet' ? nodeProbe : QUICK_PROBE)
    const speaker = objects.flatMap(containersOf).find(({ name }) => name === 'speaker')!
    Object.assign(speaker, { args: speaker.args!.map(arg => arg.replace(/(?<=^--log-level=).*/, LOG_LEVEL)) })
    return objects.map(object => stringify(object, { lineWidth: 0, version: '1.1' })).join('---\n')
  }

  /** The files were rendered for the release `metallb` in `metallb-system`. */
  #rename(text: string): string {
    if (this.row.release === undefined) return text
    return text
      .replaceAll(NAMESPACE, this.namespace)
      .replaceAll('instance: metallb', `instance: ${this.release}`)
      .replace(/\bmetallb[-:](controller|speaker|memberlist|pod-lister)\b/g, `${this.release}-$&`)
  }
}

function containersOf({ spec }: Manifest): readonly (Container & { readinessProbe?: object })[] {
  return spec?.template?.spec.containers ?? []
}
