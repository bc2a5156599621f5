/** The parts of the speaker that its features build on: caches, membership, responder and the two protocols. */

import { DataPlaneDetector, httpGet, localGet } from '../../control/shared/data-plane/index.ts'
import { RetainedNodes, SpeakerNodes } from '../../control/shared/node-verdict/index.ts'
import { NodeAgent } from '../../control/speaker/forwarding/index.ts'
import { composeLayer2 } from '../../control/speaker/layer2/index.ts'
import { Lifecycle, PauseDetector } from '../../control/speaker/lifecycle/index.ts'
import { isKubeProxy } from '../../core/kubernetes/data-plane.ts'
import { StateAnnotations } from '../feature.ts'
import { composeBgp } from './bgp.ts'
import { composeBlockedChecks } from './blocked-checks.ts'
import { cachesOf } from './caches.ts'
import { readDuration } from './flags.ts'
import { readHealthAddress } from './health-address.ts'
import { composeMembership } from './membership.ts'
import type { SpeakerPlatform } from './platform.ts'

export type SpeakerParts = Readonly<ReturnType<typeof composeParts>>

/** @throws Fatal */
export function composeParts(platform: SpeakerPlatform) {
  const { flags, host, log, clock } = platform
  const { excludes } = host
  const membershipSide = composeMembership(platform)
  const { membership, heartbeatPort } = membershipSide
  const responder = host.createResponder({
    refreshMs: readDuration(flags, 'gratuitous-arp-interval'),
    arpFramesPerSecond: flags['arp-frames-per-second'],
  })
  const bindAddress = membershipSide.watchAddress?.(responder)
  const pauses = new PauseDetector(clock)
  const lifecycle: Lifecycle = new Lifecycle({
    node: flags['node-name'],
    membership,
    interfaces: responder,
    watches: platform.informers,
    hasLostAddress: () => bindAddress?.isMissing ?? false,
    hasLostCarrier: () => bindAddress?.lacksCarrier ?? false,
    hasLostRouters: () => bgpSide.bgp.hasLostRouters(),
    isShortOfCpu: membershipSide.isShortOfCpu,
    holdDownMs: readDuration(flags, 'hold-down'),
    pauses,
    clock,
    log,
  })
  const bgpSide = composeBgp(platform, responder, lifecycle)
  const caches = cachesOf(platform.informers, platform.namespace, flags['node-name'])
  const get = httpGet(host.streams, clock)
  const dataPlane = new DataPlaneDetector({
    healthPort: readHealthAddress(flags),
    get,
    hasInterface: name => responder.current().some(link => link.name === name),
    clock,
  })
  const retainedNodes = new RetainedNodes({ nodes: caches.nodes, slices: caches.endpointSlices, clock })
  const verdicts = new SpeakerNodes({
    node: flags['node-name'],
    membership,
    nodes: retainedNodes,
    portProbe: host.portProbe,
    kubeProxyPort: readHealthAddress(flags)?.port,
    needsKubeProxy: () =>
      isKubeProxy(dataPlane.current()) && membership.reports().get(flags['node-name'])?.forwarding === 'confirmed',
    clock,
  })
  const agent = flags['node-agent-port'] === 0 ? undefined : localGet(get, flags['node-agent-port'])
  const keepsConnections = flags['keep-connections-port'] !== 0
  const agentRules = keepsConnections && agent ? new NodeAgent({ get: agent, membership, clock, log }) : undefined
  const layer2Side = composeLayer2({
    node: flags['node-name'],
    responder,
    interfaces: responder,
    membership,
    verdicts,
    services: caches.services,
    watches: platform.informers,
    excludes,
    lifecycle,
    pauses,
    quietMs: readDuration(flags, 'quiet-takeover'),
    keepsConnections,
    agent: agentRules,
    repliesWithPreviousMac: flags['reply-with-previous-mac'],
    recorder: platform.recorder,
    metrics: platform.metrics,
    clock,
    log,
  })
  return {
    ...platform,
    node: flags['node-name'],
    caches,
    annotations: new StateAnnotations(),
    membership,
    membershipSide,
    lifecycle,
    retainedNodes,
    verdicts,
    blockedChecks: composeBlockedChecks(platform, { verdicts, caches, heartbeatPort }),
    dataPlane,
    agent,
    agentRules,
    bindAddress,
    neighborRefresh: membershipSide.refreshNeighbors?.(responder),
    subnets: membershipSide.watchSubnets?.(responder, excludes),
    responder,
    excludes,
    bgpSide,
    layer2Side,
  }
}
