/** Plays kubectl, Helm and metallbctl from the record of a cluster. It fails at any command that would change it. */
import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import jsonPatch, { type Operation } from 'fast-json-patch'
import { parse, stringify } from 'yaml'
import type { KubeObject } from '../../../src/core/kubernetes/object.ts'
import { isSameObject, type Pod, titleOf } from '../../../src/install/objects.ts'
import { type Values, withValue } from '../../../src/install/values.ts'
import type { ClusterProgram, ClusterPrograms, RunOptions } from '../../../src/ports/index.ts'

export interface Recording {
  /** The command line. With `--images ARCHIVE`, the images are local. */
  readonly args: string
  /** metallbctl was built from a clone, so it knows no registry. */
  readonly isOfClone?: boolean
  /** Files in `parts`, whose lists come before those of this file. */
  readonly parts?: readonly string[]
  readonly objects?: readonly KubeObject[]
  /** What `helm template` prints. */
  readonly rendered?: readonly (KubeObject & { entries?: object })[]
  /** JSON patches, by `Kind name`, for the objects and for what is rendered. */
  readonly edits?: Readonly<Record<string, readonly Operation[]>>
  readonly renderedEdits?: Readonly<Record<string, readonly Operation[]>>
  readonly history?: readonly { revision: number; status: string; chart: string; values: Values }[]
  /** The release is that of a parent chart. */
  readonly isSubchart?: boolean
  /** The message of a Helm that is missing, or of a chart that refuses the values. */
  readonly noHelm?: string
  readonly chartRefusal?: string
  /** What admission does to every Pod but those of busybox. */
  readonly admission?: { readonly refusal?: string; readonly container?: object }
  /** The output of a `metallbctl validate --live` that fails. */
  readonly invalid?: string
}

export function readRecording(file: string): Recording {
  const own: Recording = parse(readFileSync(file, 'utf8'))
  const parts = (own.parts ?? []).map(name => readRecording(join(import.meta.dirname, 'parts', `${name}.yaml`)))
  const all = [...parts, own]
  const edited = <T extends KubeObject>(objects: T[], edits: Recording['edits'] = {}) =>
    objects.map(object => jsonPatch.applyPatch(object, edits[titleOf(object)] ?? [], true, false).newDocument)
  return {
    ...Object.assign({}, ...all),
    objects: edited(
      all.flatMap(({ objects = [] }) => objects),
      own.edits,
    ),
    rendered: edited(
      all.flatMap(({ rendered = [] }) => rendered),
      own.renderedEdits,
    ),
  }
}

const flagOf = (args: readonly string[], name: string) => args.findLast(arg => arg.startsWith(name))?.slice(name.length)

export class RecordedCluster implements ClusterPrograms {
  readonly #recording: Recording
  readonly #objects: readonly KubeObject[]

  constructor(recording: Recording) {
    this.#recording = recording
    this.#objects = recording.objects ?? []
  }

  async requireHelm(): Promise<void> {
    if (this.#recording.noHelm) throw new Error(this.#recording.noHelm)
  }

  chartFolder(name: string): string {
    return name
  }

  async run(program: ClusterProgram, args: readonly string[], { input }: RunOptions = {}): Promise<string> {
    const sent = input === undefined ? undefined : JSON.parse(String(input))
    if (program === 'kubectl') return JSON.stringify({ items: this.#kubectl(args, sent?.items) })
    if (program === 'helm') return this.#helm(args, sent)
    if (this.#recording.invalid) throw new Error(this.#recording.invalid)
    return 'The configuration is valid.'
  }

  #kubectl(args: readonly string[], items?: KubeObject[]): readonly KubeObject[] {
    const [, ownNamespace, verb, kinds = ''] = args
    const namespace = flagOf(args, '--namespace=')
    if (verb === 'get' && items) return this.#objects.filter(object => items.some(item => isSameObject(item, object)))
    if (verb === 'get') {
      const plurals = kinds.split(',').map(kind => kind.split('.')[0])
      const name = flagOf(args, '--field-selector=metadata.name=')
      return this.#objects
        .filter(({ kind = '' }) => plurals.includes(`${kind.toLowerCase().replace(/y$/, 'ie')}s`))
        .filter(({ metadata }) => namespace === undefined || metadata.namespace === namespace)
        .filter(({ metadata }) => name === undefined || metadata.name === name)
    }
    if (!args.includes('--dry-run=server')) throw new Error(`a plan has run kubectl ${args.join(' ')}`)
    return verb === 'create' ? [this.#admit(items![0] as Pod, namespace ?? ownNamespace!)] : items!
  }

  /** In the order and the words of Kubernetes 1.34. */
  #admit(pod: Pod, namespace: string): Pod {
    const has = (title: string) => this.#objects.some(object => titleOf(object) === title)
    const refuse = (reason: string) => {
      throw new Error(`Error from server (Forbidden): error when creating "STDIN": pods "x" is forbidden: ${reason}`)
    }
    const { serviceAccountName: account, priorityClassName, containers = [] } = pod.spec!
    if (namespace !== 'default' && !has(`Namespace ${namespace}`))
      throw new Error(`Error from server (NotFound): error when creating "STDIN": namespaces "${namespace}" not found`)
    if (account && !has(`ServiceAccount ${account}`))
      refuse(`error looking up service account ${namespace}/${account}: serviceaccount "${account}" not found`)
    if (priorityClassName && !has(`PriorityClass ${priorityClassName}`))
      refuse(`no PriorityClass with name ${priorityClassName} was found`)
    if (containers[0]!.image!.includes('busybox')) return pod
    const { refusal, container } = this.#recording.admission ?? {}
    if (refusal) refuse(refusal)
    return { ...pod, spec: { ...pod.spec, containers: containers.map(one => ({ ...one, ...container })) } }
  }

  #helm(args: readonly string[], installed: Values): string {
    const { history = [], rendered = [], isSubchart, chartRefusal } = this.#recording
    const [verb, subject] = args
    if (verb === 'template' && subject === 'print-values') return stringify({ values: withSetArgs(installed, args) })
    if (verb === 'template' && chartRefusal) throw new Error(chartRefusal)
    if (verb === 'template') return rendered.map(object => stringify(withEncodedEntries(object))).join('---\n')
    if (history.length === 0) throw new Error('Error: release: not found')
    if (verb === 'history') return JSON.stringify(history)
    if (verb !== 'get') throw new Error(`a plan has run helm ${args.join(' ')}`)
    if (subject === 'manifest') return `# Source: ${isSubchart ? 'own/charts/' : ''}metallb/templates/speaker.yaml`
    const revision = history.find(one => String(one.revision) === flagOf(args, '--revision='))
    return JSON.stringify(subject === 'values' ? revision!.values : {})
  }
}

function withSetArgs(values: Values, args: readonly string[]): Values {
  const settings = args.filter((_, index) => args[index - 1] === '--set').map(setting => setting.split('='))
  return settings.reduce(
    (all, [path = '', text = '']) => withValue(all, path, parse(text.replace(/^{(.*)}$/, '[$1]'))),
    values,
  )
}

/** A record has the entries of the chart's Secret as YAML. */
function withEncodedEntries({ entries, ...object }: KubeObject & { entries?: object }): object {
  return entries ? { ...object, data: { objects: btoa(JSON.stringify(entries)) } } : object
}
