import { sha256 } from '../../adapters/system/hash.ts'
import { communities, ipAddressPools, l2Advertisements, namespaces } from '../../api/index.ts'
import { ConfigLoader } from '../../control/shared/config/index.ts'
import { SpeakerController } from '../../control/speaker/announce/index.ts'
import type { Task } from '../../ports/index.ts'
import { tasksAt } from '../feature.ts'
import { followPeers } from './bgp.ts'
import type { ApplyConfig, SpeakerContext, SpeakerFeature } from './features/feature.ts'
import { composeParts, type SpeakerParts } from './parts.ts'
import type { SpeakerPlatform } from './platform.ts'

export interface Speaker {
  readonly parts: SpeakerParts
  readonly features: readonly SpeakerFeature[]
  readonly announcing: SpeakerController
  readonly config: ConfigLoader
  /** In the order of their start. */
  readonly tasks: readonly Task[]
}

/** @throws Fatal */
export function composeSpeaker(
  platform: SpeakerPlatform,
  composeFeatures: (context: SpeakerContext) => SpeakerFeature[],
): Speaker {
  const parts = composeParts(platform)
  let resolveLoaded = () => {}
  const loaded = new Promise<void>(resolve => {
    resolveLoaded = resolve
  })
  const context: SpeakerContext = { ...parts, loaded, reprocessAll: () => announcing.reprocessAll() }
  const features = composeFeatures(context)
  const announcing = composeAnnouncing(parts, features)
  void announcing.whenLoaded().then(resolveLoaded)
  const config = composeConfig(parts, features, announcing)
  return {
    parts,
    features,
    announcing,
    config,
    // Stopped in reverse order: prepare to release the addresses, tell the other speakers, then answer until each
    // address is taken over.
    tasks: [
      parts.responder,
      ...(parts.subnets ? [parts.subnets] : []),
      ...(parts.neighborRefresh ? [parts.neighborRefresh] : []),
      parts.dataPlane,
      parts.retainedNodes,
      parts.verdicts,
      parts.blockedChecks,
      ...tasksAt('beforeBgp', features),
      ...parts.bgpSide.tasks,
      ...tasksAt('beforeAnnouncing', features),
      announcing,
      ...parts.layer2Side.tasks,
      ...tasksAt('beforeConfig', features),
      config,
      ...tasksAt('afterConfig', features),
      ...parts.membershipSide.tasks,
      ...(parts.bindAddress ? [parts.bindAddress] : []),
      parts.layer2Side.release,
      parts.lifecycle,
    ],
  }
}

function composeAnnouncing(parts: SpeakerParts, features: readonly SpeakerFeature[]): SpeakerController {
  const { node, flags, caches, membership, clock, log, metrics, recorder } = parts
  return new SpeakerController({
    ...merge(features.map(({ inputs }) => inputs)),
    node,
    services: caches.services,
    endpointSlices: caches.endpointSlices,
    nodes: caches.nodes,
    membership,
    lifecycle: parts.lifecycle,
    links: parts.responder,
    protocols: [parts.bgpSide.bgp, parts.layer2Side.layer2],
    onProgress: parts.membershipSide.onProgress,
    plan: {
      ignoreExcludeLb: flags['ignore-exclude-lb'],
      lbClass: flags['lb-class'],
      balanced: flags['balanced-placement'],
      drainCordoned: flags['drain-cordoned'],
    },
    hash: sha256,
    clock,
    log,
    metrics,
    recorder,
  })
}

function composeConfig(
  parts: SpeakerParts,
  features: readonly SpeakerFeature[],
  announcing: SpeakerController,
): ConfigLoader {
  const { node, kube, informers, caches, annotations, bgpSide, namespace, pod, clock, random, log, metrics } = parts
  const setPeers = followPeers(bgpSide, announcing)
  let announce: ApplyConfig = config => announcing.setConfig(config)
  for (const feature of features) announce = feature.filterConfig?.(announce) ?? announce
  const loader = new ConfigLoader({
    kube,
    clock,
    random,
    log,
    metrics,
    namespace,
    node,
    pod,
    sources: {
      pools: informers.of(ipAddressPools, { namespace }),
      communities: informers.of(communities, { namespace }),
      namespaces: informers.of(namespaces),
      l2Advertisements: informers.of(l2Advertisements, { namespace }),
      nodes: caches.nodes,
      ...bgpSide.sources,
    },
    parse: bgpSide.parse,
    states: caches.ownState,
    annotations: () => annotations.current(),
    apply: config => {
      const result = announce(config)
      for (const feature of features) feature.setPools?.(config.pools)
      if (config.bgp !== undefined) setPeers(config.bgp)
      return result
    },
    whyNotApplied: announcing.whyNotApplied,
  })
  annotations.onChange(() => loader.annotationsChanged())
  bgpSide.onRefusal?.(why => loader.setRefusal(why))
  return loader
}

export function merge<T extends object>(objects: readonly (T | undefined)[]): T {
  return Object.assign({}, ...objects)
}
