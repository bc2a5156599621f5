/** Finds settings in the user's FRRConfigurations that frr-k8s cannot merge with those that the speakers write. */
import { type ConfiguredPeer, type Finding, type Problem, parseDuration } from '../../core/config/index.ts'
import { formatAddress, parseAddress } from '../../core/ip/index.ts'
import { selectorMatches, selects } from '../../core/kubernetes/labels.ts'
import type { FRRConfigurationResource, FrrNeighbor, FrrRouter } from '../frr-configuration.ts'
import type { Labelled } from '../parse/snapshot.ts'

type Value = string | number | boolean | undefined
type Settings = Record<string, readonly [theirs: Value, ours: Value]>

/** The fields that must agree, with the defaults of frr-k8s. Passwords are left out: they may be in Secrets. */
function settingsOf(neighbor: FrrNeighbor, peer: ConfiguredPeer): Settings {
  return {
    asn: [neighbor.dynamicASN ?? neighbor.asn, peer.remoteAs],
    port: [neighbor.port ?? 179, peer.port],
    sourceaddress: [canonical(neighbor.sourceaddress), peer.sourceAddress && formatAddress(peer.sourceAddress)],
    holdTime: [seconds(neighbor.holdTime ?? '180s'), `${(peer.holdMs ?? 180_000) / 1000}s`],
    keepaliveTime: [seconds(neighbor.keepaliveTime ?? '60s'), `${(peer.keepaliveMs ?? 60_000) / 1000}s`],
    ebgpMultiHop: [neighbor.ebgpMultiHop ?? false, peer.ebgpMultiHop],
    bfdProfile: [neighbor.bfdProfile, peer.bfdProfile],
  }
}

/** Without Nodes, all selectors may select the same ones. */
export function lintFrrConfigurations(
  objects: readonly FRRConfigurationResource[],
  peers: readonly ConfiguredPeer[],
  nodes: readonly Labelled[],
): Problem[] {
  return objects.flatMap(({ metadata: { name, namespace }, spec }) => {
    const selected = nodes.filter(({ labels }) => selectorMatches(spec?.nodeSelector ?? {}, labels))
    const meets = ({ nodeSelectors }: ConfiguredPeer) => selected.some(({ labels }) => selects(nodeSelectors, labels))
    const findings = differences(spec, nodes.length === 0 ? peers : peers.filter(meets))
    return findings.map(
      (finding): Problem => ({ kind: 'FRRConfiguration', namespace, name, ...finding, severity: 'warning' }),
    )
  })
}

function differences(spec: FRRConfigurationResource['spec'], peers: readonly ConfiguredPeer[]): Finding[] {
  return (spec?.bgp?.routers ?? []).flatMap((router, at) => {
    const path = `spec.bgp.routers[${at}]`
    const inVrf = peers.filter(peer => (peer.vrf ?? '') === (router.vrf ?? ''))
    const ofNeighbors = (router.neighbors ?? []).flatMap((neighbor, index) =>
      inVrf
        .filter(peer => isSameRouter(neighbor, peer))
        .flatMap(peer => differencesIn(settingsOf(neighbor, peer), `${path}.neighbors[${index}]`, peer, 'router')),
    )
    // The peers of one VRF agree in these settings.
    const own = inVrf.slice(0, 1).flatMap(peer => differencesIn(routerSettingsOf(router, peer), path, peer, 'VRF'))
    return [...own, ...ofNeighbors]
  })
}

/** frr-k8s takes a router ID that only one of them has. */
function routerSettingsOf({ asn, id }: FrrRouter, { myAsn, routerId }: ConfiguredPeer): Settings {
  return {
    ...(asn !== undefined && { asn: [asn, myAsn] }),
    ...(id && routerId && { id: [id, formatAddress(routerId)] }),
  }
}

function isSameRouter(neighbor: FrrNeighbor, { endpoint }: ConfiguredPeer): boolean {
  if ('gateways' in endpoint) return false // only the nodes know them
  if ('interface' in endpoint) return endpoint.interface === neighbor.interface
  return formatAddress(endpoint.address) === canonical(neighbor.address)
}

function differencesIn(settings: Settings, path: string, peer: ConfiguredPeer, shared: 'router' | 'VRF'): Finding[] {
  return Object.entries(settings)
    .filter(([, [theirs, ours]]) => theirs !== ours)
    .map(([field, [theirs = 'not set', ours = 'not set']]) => ({
      path: `${path}.${field}`,
      message: `${field} is ${theirs} here, but ${ours} in BGPPeer ${peer.name} for the same ${shared}`,
      hint: 'give both the same value: otherwise frr-k8s refuses both and keeps its last configuration',
    }))
}

function canonical(text: string | undefined): string | undefined {
  const address = parseAddress(text ?? '')
  return address === undefined ? text : formatAddress(address)
}

function seconds(text: string): string {
  const nanoseconds = parseDuration(text)
  return nanoseconds === undefined ? text : `${Number(nanoseconds) / 1e9}s`
}
