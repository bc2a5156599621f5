/** Finds references that select nothing. */

import type { Problem } from '../../core/config/index.ts'
import { formatSelector, type LabelSelector, selectorMatches } from '../../core/kubernetes/labels.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { nearest } from '../../core/text/nearest.ts'
import type { AdvertisementSelectors } from '../parse/advertisement-selectors.ts'
import { type ObjectReport, reportOn } from '../parse/objects.ts'
import { parsePoolOptions } from '../parse/pool-options.ts'
import type { Labelled } from '../parse/snapshot.ts'
import { checkInterface } from './interfaces.ts'
import type { Known } from './known.ts'
import { rangesOf } from './pools.ts'

/** What the reference selects: the kind, and the existing objects if they are known. */
type Target = readonly [kind: string, objects: readonly Labelled[] | undefined]

export function lintReferences({ names, ...known }: Known): Problem[] {
  const problems: Problem[] = []
  const on = (kind: string, object: { metadata: { name: string } }) =>
    reportOn(kind, object, problem => void problems.push(problem))
  const [pools, nodes, peers, namespaces]: Target[] = [
    ['IPAddressPool', names.pools],
    ['Node', names.nodes],
    ['BGPPeer', names.peers],
    ['Namespace', names.namespaces],
  ]
  const checkReach = (
    { ipAddressPools, ipAddressPoolSelectors, nodeSelectors }: AdvertisementSelectors,
    report: ObjectReport,
  ) => {
    checkNames(ipAddressPools, 'spec.ipAddressPools', pools!, report)
    checkSelectors(ipAddressPoolSelectors, 'spec.ipAddressPoolSelectors', pools!, report)
    checkSelectors(nodeSelectors, 'spec.nodeSelectors', nodes!, report)
  }
  for (const pool of known.pools) checkPool(pool, namespaces!, on('IPAddressPool', pool))
  for (const object of known.l2Advertisements) {
    const report = on('L2Advertisement', object)
    checkReach(object.spec ?? {}, report)
    for (const [index, name] of (object.spec?.interfaces ?? []).entries())
      checkInterface(name, `spec.interfaces[${index}]`, report)
    for (const [index, { preference }] of (object.spec?.preferredNodeSelectors ?? []).entries())
      checkSelector(preference, `spec.preferredNodeSelectors[${index}].preference`, nodes!, report)
  }
  for (const object of known.bgpAdvertisements) {
    const report = on('BGPAdvertisement', object)
    checkReach(object.spec ?? {}, report)
    checkNames(object.spec?.peers, 'spec.peers', peers!, report)
    if (names.peers?.length === 0 && !object.spec?.peers?.length)
      report.warning({ path: 'metadata.name', message: 'there is no BGPPeer to announce it to', transient: true })
  }
  for (const peer of known.peers) checkPeer(peer, nodes!, on('BGPPeer', peer))
  return problems
}

function checkPeer({ metadata, spec }: Known['peers'][number], nodes: Target, report: ObjectReport): void {
  checkSelectors(spec?.nodeSelectors, 'spec.nodeSelectors', nodes, report)
  checkInterface(spec?.interface, 'spec.interface', report)
  checkInterface(spec?.vrf, 'spec.vrf', report)
  const namespace = spec?.passwordSecret?.namespace
  if (!namespace || namespace === metadata.namespace) return
  report.warning({
    path: 'spec.passwordSecret.namespace',
    message: `Secrets of namespace ${excerpt(namespace)} are not read`,
    hint: 'create the Secret in the namespace of the peer',
  })
}

function checkPool({ metadata, spec }: Known['pools'][number], namespaces: Target, report: ObjectReport): void {
  const path = 'spec.serviceAllocation'
  checkNames(spec?.serviceAllocation?.namespaces, `${path}.namespaces`, namespaces, report)
  checkSelectors(spec?.serviceAllocation?.namespaceSelectors, `${path}.namespaceSelectors`, namespaces, report)
  const silent = { error: () => {}, warning: () => {} }
  const { quotas, reservations = [] } = parsePoolOptions(metadata.annotations ?? {}, rangesOf(spec), silent)
  for (const name of quotas?.keys() ?? [])
    if (name !== '*') checkName(name, 'metadata.annotations[metallb.io/quotas]', namespaces, report)
  for (const name of new Set(reservations.flatMap(({ owner }) => owner?.split('/')[0] ?? [])))
    checkName(name, 'metadata.annotations[metallb.io/reservations]', namespaces, report)
}

function checkNames(names: readonly string[] = [], path: string, target: Target, report: ObjectReport): void {
  for (const [index, name] of names.entries()) checkName(name, `${path}[${index}]`, target, report)
}

function checkName(name: string, path: string, [kind, objects]: Target, report: ObjectReport): void {
  if (objects === undefined || objects.some(object => object.name === name)) return
  const known = objects.map(object => object.name)
  const hint = nearest(name, known) ?? createOrChoose(known)
  report.warning({ path, message: `there is no ${kind} "${excerpt(name)}"`, ...(hint && { hint }) })
}

const MAX_NAMED = 5

function createOrChoose(names: readonly string[]): string | undefined {
  const more = names.length > MAX_NAMED ? ` and ${names.length - MAX_NAMED} more` : ''
  return names.length === 0 ? undefined : `create it, or choose among ${names.slice(0, MAX_NAMED).join(', ')}${more}`
}

function checkSelectors(selectors: readonly LabelSelector[] = [], path: string, target: Target, report: ObjectReport) {
  for (const [index, selector] of selectors.entries()) checkSelector(selector, `${path}[${index}]`, target, report)
}

function checkSelector(selector: LabelSelector, path: string, [kind, objects]: Target, report: ObjectReport): void {
  if (objects === undefined || objects.some(({ labels }) => selectorMatches(selector, labels))) return
  const hint = labelHint(selector, objects)
  report.warning({ path, message: `no ${kind} has ${excerpt(formatSelector(selector))}`, ...(hint && { hint }) })
}

/** Suggests the value that was probably meant, if there is one. */
function labelHint({ matchLabels = {} }: LabelSelector, objects: readonly Labelled[]): string | undefined {
  for (const [key, value] of Object.entries(matchLabels)) {
    const values = [...new Set(objects.flatMap(({ labels }) => labels[key] ?? []))]
    if (!values.includes(value)) return nearest(value, values) ?? 'correct the selector, or add that label'
  }
  return undefined
}
