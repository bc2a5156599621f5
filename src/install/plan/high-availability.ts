/** What high availability adds to the manifests of any BGP mode: the difference between the two of native mode. */
import type { KubeObject } from '../../core/kubernetes/object.ts'
import { isSameObject, type Workload } from '../objects.ts'
import type { Product } from '../request.ts'
import { isWorkload } from '../running.ts'
import type { Values } from '../values.ts'

export interface Extras {
  /** The node agent, and further roles. */
  readonly objects: readonly KubeObject[]
  /** Further arguments, by the name of the workload. */
  readonly args: Readonly<Record<string, readonly string[]>>
}

export const AGENT = 'return-path'

/** The options that the data plane can rule out, each with its flag of speaker and agent. */
export const AGENT_OPTIONS = {
  keepConnections: '--keep-connections-port',
  avoidDeadNodes: '--avoid-dead-nodes-port',
} as const

export const flagNameOf = (arg: string): string => arg.split('=')[0]!

export function extrasFor(product: Product, values: Values): Extras {
  if (!values.highAvailability) return { objects: [], args: {} }
  const options = Object.keys(AGENT_OPTIONS) as (keyof typeof AGENT_OPTIONS)[]
  const flagsOff: string[] = options.filter(name => values[name]?.enabled === false).map(name => AGENT_OPTIONS[name])
  const plain = product.manifests('native')
  const objects: KubeObject[] = []
  const args: Record<string, string[]> = {}
  for (const object of product.manifests('native-high-availability')) {
    const counterpart = plain.find(other => isSameObject(object, other))
    if (isWorkload(object)) {
      const container = containerIn(object)
      container.args = container.args!.filter(arg => !flagsOff.includes(flagNameOf(arg)))
      const usual = counterpart && isWorkload(counterpart) ? containerIn(counterpart).args! : []
      args[object.metadata.name] = container.args.filter(arg => !usual.includes(arg))
    }
    if (counterpart === undefined) objects.push(object)
  }
  const needsAgent = flagsOff.length < options.length
  return { objects: objects.filter(({ metadata }) => needsAgent || !metadata.name.endsWith(AGENT)), args }
}

const containerIn = ({ spec }: Workload) => spec.template.spec.containers[0]!
