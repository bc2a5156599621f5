/** Parses the name of a Service as in kubectl: `service NAME -n NS`, `svc/NAME -n NS`, and also `service NS/NAME`. */
import { type Address, parseAddress } from '../../core/ip/index.ts'
import { UsageError } from './command.ts'

const TYPES = ['service', 'services', 'svc']

export interface Subject {
  /** `namespace/name`. */
  readonly key: string
  /** The namespace of MetalLB, if given. */
  readonly installation?: string
}

export interface AddressSubject extends Pick<Subject, 'installation'> {
  readonly address: Address
  /** Where to look if the user may not list the Services of all namespaces. */
  readonly own?: string
}

interface Namespaces {
  readonly namespace?: string | undefined
  readonly 'metallb-namespace'?: string | undefined
}

/**
 * `-n` is the Service's namespace. If the name already contains another namespace, `-n` is that of MetalLB, as before
 * `--metallb-namespace` existed. @throws UsageError
 */
export function subjectOf(words: readonly string[], values: Namespaces): Subject {
  const { namespace, 'metallb-namespace': installation } = values
  if (words.length === 2 && !TYPES.includes(words[0]!))
    throw new UsageError(`only Services are supported, not ${words[0]}`)
  const parts = words.flatMap(word => word.split('/'))
  if (TYPES.includes(parts[0]!)) parts.shift()
  const [name, more] = [parts.at(-1), parts.length > 1 ? parts[0] : undefined]
  if (!name || more === '' || parts.length > 2 || words.length > 2) throw new UsageError('give the name of one Service')
  const own = more ?? namespace ?? 'default'
  const other = more !== undefined && namespace !== more ? namespace : undefined
  const found = installation ?? other
  return { key: `${own}/${name}`, ...(found !== undefined && { installation: found }) }
}

/** Also takes `ADDRESS` and `address ADDRESS`. @throws UsageError */
export function serviceOrAddress(words: readonly string[], values: Namespaces): Subject | AddressSubject {
  const address = addressIn(words)
  if (address === undefined) return subjectOf(words, values)
  return { address, own: values.namespace, installation: values['metallb-namespace'] }
}

/** The name of a Service has neither dots nor colons, so it is never taken for an address. @throws UsageError */
function addressIn(words: readonly string[]): Address | undefined {
  const hasType = words.length === 2 && [...TYPES, 'address', 'ip'].includes(words[0]!)
  const text = words.at(-1) ?? ''
  if ((words.length > 1 && !hasType) || !/^\d+\.|:/.test(text)) return undefined
  const address = parseAddress(text)
  if (address === undefined) throw new UsageError(`${text}: not an IP address`)
  return address
}
