/** Parses BGPPeers. */

import { type ConfiguredPeer, type Finding, familiesOf, type Peer, parseDuration } from '../../core/config/index.ts'
import { completeTimers, selectorErrors, timersFinding } from '../../core/config/rules/index.ts'
import { isRouterId, parseAddress, splitZone } from '../../core/ip/index.ts'
import { anySelectorMatches, type LabelSelector } from '../../core/kubernetes/labels.ts'
import { excerpt } from '../../core/text/excerpt.ts'
import { type BGPPeerResource, type BGPPeerV1Beta1Resource, bgpPeerCrd } from '../bgp-peer.ts'
import { toV1Beta2 } from '../bgp-peer-conversion.ts'
import { parsePeerOptions } from './bgp-options.ts'
import { type SpecVariant, specVariants } from './node-overrides.ts'
import { type ObjectReport, type Reading, type Report, readObjects, reportOn, specSchema } from './objects.ts'
import { passwordOf, type Secrets } from './password.ts'
import { endpointOf } from './peer-endpoint.ts'
import { gatewaysOf } from './peer-from.ts'
import { checkSelectors } from './selectors.ts'
import type { ConfigSnapshot, Labelled } from './snapshot.ts'
import { aoKeysOf } from './tcp-ao.ts'

type Spec = NonNullable<BGPPeerResource['spec']>

const READING: Reading = {
  kind: 'BGPPeer',
  noun: 'peer',
  fields: { apiVersion: { type: 'string' }, spec: specSchema(bgpPeerCrd) },
}

/** The peers of this node, or all if no node is given. Converts v1beta1 objects, which a file may have. */
export function readPeers(objects: readonly BGPPeerResource[], node: Labelled | undefined, report: Report) {
  return readObjects(READING, objects, report)
    .filter(({ spec }) => concerns(node, spec?.nodeSelectors))
    .map(peer => (peer.apiVersion === 'metallb.io/v1beta1' ? toV1Beta2(peer as BGPPeerV1Beta1Resource) : peer))
}

/** Whether the node selectors match the node. True if one of them is invalid, so that every node reports it. */
export function concerns(node: Labelled | undefined, selectors: readonly LabelSelector[] = []): boolean {
  if (node === undefined || selectors.length === 0) return true
  return anySelectorMatches(selectors, node.labels) || selectors.some(selector => selectorErrors(selector).length > 0)
}

export interface PeerReferences {
  /** Absent: not checked. */
  readonly profiles?: ReadonlySet<string>
  readonly secrets?: Secrets
  /** The node whose overrides apply. Absent: the spec as written is used, and every override is checked. */
  readonly node?: Labelled
}

export function parsePeers(
  resources: readonly BGPPeerResource[],
  references: PeerReferences,
  report: Report,
): ConfiguredPeer[] {
  return resources.map(resource => parseVariants(resource, references, reportOn(READING.kind, resource, report)))
}

/** The valid peers that only other nodes have. Their speakers report the errors. */
export function parseOtherPeers(objects: readonly BGPPeerResource[], node: Labelled): ConfiguredPeer[] {
  const others = readPeers(objects, undefined, () => {}).filter(({ spec }) => !concerns(node, spec?.nodeSelectors))
  return validPeers(others)
}

/** The valid peers of each node, by its name. They have the node's overrides, and no passwords. */
export function peersByNode({ peers = [], nodes = [] }: ConfigSnapshot): Map<string, ConfiguredPeer[]> {
  const resources = readPeers(peers, undefined, () => {})
  return new Map(
    nodes.map(({ metadata: { name, labels = {} } }) => {
      const node = { name, labels }
      const own = resources.filter(({ spec }) => concerns(node, spec?.nodeSelectors))
      return [name, validPeers(own, node)]
    }),
  )
}

/** Without their passwords, and with the overrides for `node`. `resources` are from `readPeers`. */
export function validPeers(resources: readonly BGPPeerResource[], node?: Labelled): ConfiguredPeer[] {
  const invalid = new Set<string>()
  const report: Report = ({ name, severity }) => {
    if (severity === 'error') invalid.add(name)
  }
  const peers = parsePeers(resources, { node }, report)
  return peers.flatMap(({ password: _, ...peer }) => (invalid.has(peer.name) ? [] : peer))
}

function parseVariants(resource: BGPPeerResource, references: PeerReferences, on: ObjectReport): ConfiguredPeer {
  const [first, ...others] = specVariants(resource, references.node, on)
  const peer = parsePeer(resource, first, references)
  for (const variant of others) {
    const { endpoint } = parsePeer(resource, variant, references)
    // Warnings and plans about address families are made from the spec as written.
    const isValid =
      'address' in endpoint && parseAddress(splitZone(variant.spec.peerAddress ?? '').address) !== undefined
    if (isValid && !familiesOf(peer).includes(endpoint.address.family)) variant.report.error(OTHER_FAMILY)
  }
  return peer
}

const OTHER_FAMILY: Finding = {
  path: 'spec.peerAddress',
  message: 'the address is of a family that the peer does not carry on other nodes',
  hint: 'set dualStackAddressFamily, or give these nodes a BGPPeer of their own',
}

function parsePeer(
  written: BGPPeerResource,
  { spec, peerFrom, report: on }: SpecVariant,
  { profiles, secrets }: PeerReferences,
): ConfiguredPeer {
  const resource = { ...written, spec }
  const { name, creationTimestamp: created } = resource.metadata
  const { nodeSelectors = [], sourceAddress: source } = spec
  const context = `parsing peer ${name} `
  const within: ObjectReport = { ...on, error: finding => on.error({ ...finding, message: context + finding.message }) }
  checkAsNumbers(spec, within)
  const endpoint = peerFrom === undefined ? endpointOf(spec, within) : gatewaysOf(peerFrom, resource, within)
  const times = timersOf(spec, within)
  const routerId = routerIdOf(spec, within)
  const sourceAddress = addressOf(source, 'spec.sourceAddress', 'source IP', within)
  const invalid = [`failed to convert peer ${name} node selector`] as const
  checkSelectors({ path: 'spec.nodeSelectors', selectors: nodeSelectors, invalid, context }, on)
  const password = passwordOf(resource, secrets, on)
  checkProfile(name, spec, profiles, on)
  if (spec.disableMP) on.warning({ path: 'spec.disableMP', message: DISABLE_MP })
  const plain = plainFields(spec)
  return {
    name,
    ...(created && { created }),
    ...plain,
    ...parsePeerOptions(resource.metadata.annotations, plain, within),
    endpoint,
    ...(sourceAddress ? { sourceAddress } : {}),
    ...times,
    ...(routerId ? { routerId } : {}),
    nodeSelectors,
    ...password,
    ...aoKeysOf(resource, secrets, within),
  }
}

const DISABLE_MP = "disable mp is deprecated and has no effect since it's the default behavior now"

/** The fields that cannot be invalid. */
function plainFields(spec: Spec) {
  return {
    myAsn: spec.myASN,
    remoteAs: spec.dynamicASN ?? spec.peerASN ?? 0,
    ...(spec.localASN ? { localAsn: spec.localASN } : {}),
    port: spec.peerPort ?? 179,
    ...(spec.bfdProfile ? { bfdProfile: spec.bfdProfile } : {}),
    gracefulRestart: spec.enableGracefulRestart ?? false,
    ebgpMultiHop: spec.ebgpMultiHop ?? false,
    ...(spec.vrf ? { vrf: spec.vrf } : {}),
    disableMP: spec.disableMP ?? false,
    dualStackAddressFamily: spec.dualStackAddressFamily ?? false,
  }
}

function checkProfile(name: string, { bfdProfile }: Spec, profiles: PeerReferences['profiles'], on: ObjectReport) {
  if (!bfdProfile || profiles === undefined || profiles.has(bfdProfile)) return
  const message = `peer ${name} referencing non existing bfd profile ${bfdProfile}`
  const hint = `create the BFDProfile ${bfdProfile}, or correct spec.bfdProfile`
  on.error({ path: 'spec.bfdProfile', message, hint, transient: true })
}

function checkAsNumbers({ myASN, peerASN, dynamicASN, ebgpMultiHop }: Spec, on: ObjectReport): void {
  if (!myASN) on.error({ path: 'spec.myASN', message: 'missing local ASN' })
  if (!peerASN && !dynamicASN) on.error({ path: 'spec.peerASN', message: 'missing peer ASN and dynamicASN' })
  if (peerASN && dynamicASN) on.error({ path: 'spec.dynamicASN', message: 'both peer ASN and dynamicASN specified' })
  if (dynamicASN && dynamicASN !== 'internal' && dynamicASN !== 'external')
    on.error({
      path: 'spec.dynamicASN',
      message: `invalid dynamicASN ${excerpt(dynamicASN ?? '')}`,
      hint: 'use internal or external',
    })
  if (!ebgpMultiHop) return
  const path = 'spec.ebgpMultiHop'
  if (peerASN && peerASN === myASN)
    on.error({ path, message: 'invalid ebgp-multihop parameter set for an ibgp peer', hint: 'remove ebgpMultiHop' })
  if (dynamicASN === 'internal') on.warning({ path, message: 'has no effect for a peer of the same AS' })
}

function addressOf(text: string | undefined, path: string, noun: string, on: ObjectReport) {
  if (!text) return undefined
  const address = parseAddress(text)
  if (address === undefined) on.error({ path, message: `invalid ${noun} "${excerpt(text)}"` })
  return address
}

/** Upstream accepts any address. An OPEN message cannot contain IPv6 or 0.0.0.0. */
function routerIdOf({ routerID }: Spec, on: ObjectReport) {
  const path = 'spec.routerID'
  const address = addressOf(routerID, path, 'router ID', on)
  if (address === undefined || isRouterId(address)) return address
  const unusable =
    address.family === 'ipv6' ? 'is not an IPv4 address' : address.value === 0n ? 'means none' : undefined
  const why = unusable ? `${unusable} and is not used` : 'cannot be the address of a host: routers may refuse it'
  on.warning({ path, message: `router ID "${excerpt(routerID ?? '')}" ${why}` })
  return unusable ? undefined : address
}

function timersOf(spec: Spec, on: ObjectReport): Pick<Peer, 'holdMs' | 'keepaliveMs' | 'connectMs'> {
  const hold = durationOf(spec.holdTime, 'spec.holdTime', on)
  const keepalive = durationOf(spec.keepaliveTime, 'spec.keepaliveTime', on)
  const connect = durationOf(spec.connectTime, 'spec.connectTime', on)
  const wrong = timersFinding({ hold, keepalive })
  if (wrong) on.error({ ...wrong, path: `spec.${wrong.path}`, message: `invalid BGPPeer timers: ${wrong.message}` })
  const connectFinding = connect === undefined ? undefined : connectTimeFinding(connect)
  if (connectFinding) on.error(connectFinding)
  const times = completeTimers({ hold, keepalive })
  return { ...inMs('holdMs', times.hold), ...inMs('keepaliveMs', times.keepalive), ...inMs('connectMs', connect) }
}

function durationOf(text: string | undefined, path: string, on: ObjectReport): bigint | undefined {
  if (text === undefined) return undefined
  const duration = parseDuration(text)
  if (duration === undefined)
    on.error({
      path,
      message: `invalid duration "${excerpt(text)}"`,
      hint: 'write a number and a unit, such as 90s or 1m30s',
    })
  return duration
}

/** The field's CEL rules, for objects that no API server has checked. */
function connectTimeFinding(connect: bigint): Finding | undefined {
  const path = 'spec.connectTime'
  const seconds = connect / 1_000_000_000n
  if (seconds < 1n || seconds > 65535n) return { path, message: 'connect time should be between 1 seconds to 65535' }
  if (connect % 1_000_000_000n !== 0n) return { path, message: 'connect time should contain a whole number of seconds' }
  return undefined
}

function inMs<Name extends string>(name: Name, duration: bigint | undefined): { [key in Name]?: number } {
  return duration === undefined ? {} : ({ [name]: Number(duration) / 1e6 } as { [key in Name]: number })
}
