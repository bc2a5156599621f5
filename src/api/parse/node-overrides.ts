/**
 * Different settings of a BGPPeer on some nodes. Our annotation has a JSON list, and the first entry that selects the
 * node applies. Upstream ignores it and uses the spec as written.
 */

import type { Finding } from '../../core/config/index.ts'
import { anySelectorMatches, type LabelSelector } from '../../core/kubernetes/labels.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { type BGPPeerResource, bgpPeerCrd, NODE_OVERRIDES, PEER_FROM } from '../bgp-peer.ts'
import { list, record, selectors } from '../schema.ts'
import type { ObjectReport } from './objects.ts'
import { checkSelectors } from './selectors.ts'
import { readShape } from './shape.ts'
import type { Labelled } from './snapshot.ts'

const PATH = `metadata.annotations[${NODE_OVERRIDES}]`

type Spec = NonNullable<BGPPeerResource['spec']>

type Overridable = Pick<Spec, 'myASN' | 'localASN' | 'peerASN' | 'peerAddress' | 'sourceAddress' | 'routerID'>

interface Override extends Partial<Overridable> {
  readonly nodeSelectors: LabelSelector[]
}

const FIELDS = ['myASN', 'localASN', 'peerASN', 'peerAddress', 'sourceAddress', 'routerID'] as const

/** The spec for the node. Without a node, the spec for each entry, so that all are checked. The first one is used. */
export interface SpecVariant {
  readonly spec: Spec
  /** The value of `metallb.io/peer-from`, unless the entry has an address. */
  readonly peerFrom: string | undefined
  readonly report: ObjectReport
}

export function specVariants(
  { metadata: { name, annotations = {} }, spec = { myASN: 0 } }: BGPPeerResource,
  node: Labelled | undefined,
  on: ObjectReport,
): readonly [SpecVariant, ...SpecVariant[]] {
  const reported = new Set<string>()
  const peerFrom = annotations[PEER_FROM]
  const written: SpecVariant = { spec, peerFrom, report: recording(on, reported) }
  const text = annotations[NODE_OVERRIDES]
  const overrides = text === undefined ? [] : readOverrides(name, text, on)
  const variants = overrides.map((override, index) => ({
    spec: overridden(spec, override),
    peerFrom: override.peerAddress === undefined ? peerFrom : undefined,
    report: under(`${PATH}[${index}]`, on, reported),
  }))
  if (node === undefined) return [written, ...variants]
  const chosen = overrides.findIndex(({ nodeSelectors }) => anySelectorMatches(nodeSelectors, node.labels))
  return [variants[chosen] ?? written]
}

function overridden(spec: Spec, { nodeSelectors: _, ...fields }: Override): Spec {
  return {
    ...spec,
    ...(fields.peerASN !== undefined && { dynamicASN: undefined }),
    ...(fields.peerAddress !== undefined && { interface: undefined }),
    ...fields,
  }
}

function recording(on: ObjectReport, reported: Set<string>): ObjectReport {
  const keep = (finding: Finding) => {
    reported.add(finding.message)
    return finding
  }
  return { error: finding => on.error(keep(finding)), warning: finding => on.warning(keep(finding)) }
}

/** Errors in the spec as written are not reported again for each entry. */
function under(path: string, on: ObjectReport, reported: ReadonlySet<string>): ObjectReport {
  const moved = ({ path: at, ...finding }: Finding): Finding => {
    const field = at.replace(/^spec\./, '')
    return { ...finding, path: Object.hasOwn(ENTRY, field) ? `${path}.${field}` : path }
  }
  return {
    error: finding => void (reported.has(finding.message) || on.error(moved(finding))),
    warning: finding => void (reported.has(finding.message) || on.warning(moved(finding))),
  }
}

function readOverrides(name: string, text: string, on: ObjectReport): Override[] {
  const problem = (message: string, path = '') => on.error({ path: `${PATH}${path}`, message })
  let value: unknown
  try {
    value = JSON.parse(text)
  } catch (error) {
    problem(`is not JSON: ${(error as Error).message}`)
    return []
  }
  const findings: { path: string; message: string }[] = []
  const overrides = readShape(OVERRIDES, value, '', findings) as Override[]
  for (const { path, message } of findings) problem(message, path)
  if (findings.length > 0) return []
  for (const [index, override] of overrides.entries()) {
    const path = `[${index}]`
    const unknown = Object.keys((value as object[])[index]!).filter(field => !Object.hasOwn(ENTRY, field))
    if (unknown.length > 0)
      problem(`unknown field ${excerpt(unknown.join(', '))}: ${FIELDS.join(', ')} can differ`, path)
    if (override.nodeSelectors.length === 0) problem('nodeSelectors must select nodes', path)
    const invalid = [`failed to convert peer ${name} node selector`] as const
    checkSelectors(
      { path: `${PATH}${path}.nodeSelectors`, selectors: override.nodeSelectors, invalid, context: '' },
      on,
    )
  }
  return overrides
}

const storedSpec = bgpPeerCrd.spec.versions.find(({ storage }) => storage)!.schema.openAPIV3Schema.properties!.spec!

const ENTRY = {
  nodeSelectors: selectors('Nodes for which the entry counts; any may match.'),
  ...Object.fromEntries(FIELDS.map(field => [field, storedSpec.properties![field]!])),
}

const OVERRIDES = list(record(ENTRY, 'What differs.', { required: ['nodeSelectors'] }), 'Entries, the first counts.')
