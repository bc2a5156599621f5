/** `metallb speaker`: announces Service addresses from this node, with ARP and NDP or with BGP. */

import { linuxRouterWatch, trimHeap } from '../../adapters/linux/index.ts'
import { sha256 } from '../../adapters/system/hash.ts'
import { CERTIFICATE_ANNOTATION, communities, ipAddressPools, l2Advertisements, namespaces } from '../../api/index.ts'
import { ConfigLoader } from '../../control/shared/config/index.ts'
import { SpeakerController } from '../../control/speaker/announce/index.ts'
import { STATE_PATH } from '../../speaker-api/index.ts'
import { type Composition, type Daemon, Fatal, type Platform, runDaemon } from '../daemon.ts'
import { tasksAt } from '../feature.ts'
import { checkBgpType, followPeers } from './bgp.ts'
import { type ApplyConfig, FEATURES, type SpeakerContext, type SpeakerFeature } from './features/index.ts'
import { checkArpRate, DURATIONS, readDuration, type SpeakerFlags, speakerFlags } from './flags.ts'
import { readHealthAddress } from './health-address.ts'
import { checkMembership } from './membership.ts'
import { composeParts, type SpeakerParts } from './parts.ts'
import { stateRoute } from './state.ts'

export const speaker: Daemon<typeof speakerFlags> = {
  name: 'speaker',
  flags: speakerFlags,
  probeHost: '127.0.0.1',
  check(flags) {
    if (flags['node-name'] === '')
      throw new Fatal({ error: 'must specify --node-name or METALLB_NODE_NAME', msg: 'missing configuration' })
    const provided = flags['bgp-debounce-timeout']
    if (!/^[1-9][0-9]*$/.test(provided))
      throw new Fatal({
        op: 'startup',
        msg: 'invalid BGP debounce timeout value, must be a positive integer value',
        provided,
      })
    for (const flag of DURATIONS) readDuration(flags, flag)
    checkArpRate(flags)
    checkMembership(flags)
    readHealthAddress(flags)
    checkBgpType(flags, process.env.METALLB_BGP_TYPE)
  },
  compose,
}

async function compose(platform: Platform<SpeakerFlags>): Promise<Composition> {
  const parts = await composeParts(platform)
  let resolveLoaded = () => {}
  const loaded = new Promise<void>(resolve => {
    resolveLoaded = resolve
  })
  const context: SpeakerContext = { ...parts, loaded, reprocessAll: () => announcing.reprocessAll() }
  const features = FEATURES.map(feature => feature(context))
  const announcing = composeAnnouncing(parts, features)
  // Compiling the program and reading the first lists leave several MB of freed memory behind.
  void announcing.whenLoaded().then(resolveLoaded).then(trimHeap)
  const config = composeConfig(parts, features, announcing)
  return {
    routes: composeRoutes(parts, features, announcing, config),
    serves: fingerprint => parts.annotations.set(CERTIFICATE_ANNOTATION, fingerprint),
    // Stopped in reverse order: prepare to release the addresses, tell the other speakers, then answer until each
    // address is taken over.
    tasks: [
      parts.responder,
      ...(parts.subnets ? [parts.subnets] : []),
      parts.verdicts,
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

function composeRoutes(
  { node, flags, bgpSide, membershipSide, bindAddress }: SpeakerParts,
  features: readonly SpeakerFeature[],
  announcing: SpeakerController,
  config: ConfigLoader,
): Composition['routes'] {
  const state = stateRoute({
    node,
    announcing,
    config,
    bgp: bgpSide.bgp,
    troubles: () => ({
      ...membershipSide.troubles(),
      lostAddress: bindAddress?.isLost ? flags['ml-bindaddr'] : undefined,
      ...merge(features.map(feature => feature.state?.())),
    }),
    frrK8s: bgpSide.frrK8s,
    connections: linuxRouterWatch,
  })
  return { [STATE_PATH]: state, ...merge(features.map(({ routes }) => routes)) }
}

function merge<T extends object>(objects: readonly (T | undefined)[]): T {
  return Object.assign({}, ...objects)
}

export const main = (args: readonly string[]) => runDaemon(speaker, args)
