/** `metallb speaker`: announces Service addresses from this node, with ARP and NDP or with BGP. */

import { readFileSync } from 'node:fs'
import {
  type Exclusions,
  exclusionsOf,
  LinuxClientProbe,
  LinuxLayer2Responder,
  LinuxNodeNetwork,
  linuxRouterWatch,
  linuxTracing,
  NO_EXCLUSIONS,
  openCapture,
  trimHeap,
} from '../../adapters/linux/index.ts'
import { sha256 } from '../../adapters/system/hash.ts'
import { systemStreams } from '../../adapters/system/tcp.ts'
import { parseYaml } from '../../adapters/system/yaml.ts'
import {
  CERTIFICATE_ANNOTATION,
  communities,
  configurationStates,
  endpointSlices,
  ipAddressPools,
  LINK_PREFIXES_ANNOTATION,
  l2Advertisements,
  namespaces,
  nodes,
  serviceBGPStatuses,
  serviceL2Statuses,
  services,
} from '../../api/index.ts'
import { ConfigLoader } from '../../control/shared/config/index.ts'
import { OldPrefixTimer, SpeakerController } from '../../control/speaker/announce/index.ts'
import { SessionStateWriter } from '../../control/speaker/bgp/index.ts'
import { bgpStatus, layer2Status, ServiceStatusController } from '../../control/speaker/service-status/index.ts'
import { parseAddress } from '../../core/ip/index.ts'
import type { Task } from '../../ports/index.ts'
import { PROBE_PATH, STATE_PATH } from '../../speaker-api/index.ts'
import { type Composition, type Daemon, Fatal, type Platform, runDaemon } from '../daemon.ts'
import { checkBgpType, composeBgp, followPeers } from './bgp.ts'
import { keepOf } from './caches.ts'
import { composeNodeReporter } from './dead-nodes.ts'
import { composeDhcp } from './dhcp.ts'
import { checkArpRate, DURATIONS, readDuration, type SpeakerFlags, speakerFlags } from './flags.ts'
import { composeForwardingCheck, proxyOptions, readHealthAddress } from './forwarding.ts'
import { composeLayer2 } from './layer2.ts'
import { composeLinkPrefixes } from './link-prefix.ts'
import { checkMembership, composeMembership } from './membership.ts'
import { probeRoute } from './probe.ts'
import { responderWorkerUrl } from './responder-worker-url.ts'
import { stateRoute } from './state.ts'

const EXCLUSIONS = '/etc/metallb/excludel2.yaml'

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
  const { flags, log, metrics, kube, informers, recorder, namespace, pod, clock, random } = platform
  const node = flags['node-name']
  const exclusions = await readExclusions()
  const {
    membership,
    troubles,
    tasks: membershipTasks,
    heartbeatTask,
    onProgress,
    watchAddress,
  } = composeMembership(platform)
  const responder = new LinuxLayer2Responder({
    worker: responderWorkerUrl,
    ...(heartbeatTask && { coScheduledTask: heartbeatTask }),
    log,
    metrics,
    clock,
    exclusions,
    debug: log.level === 'debug' || log.level === 'all',
    realtime: true,
    refreshMs: readDuration(flags, 'gratuitous-arp-interval'),
    arpFramesPerSecond: flags['arp-frames-per-second'],
  })
  const excludes = (name: string) => exclusions.some(pattern => pattern.test(name))
  const bgpSide = composeBgp(platform, responder, membership, process.env.METALLB_BGP_TYPE)
  const { bgp, sessions, parse } = bgpSide
  const nodeInformer = informers.of(nodes, { project: keepOf.node })
  const serviceInformer = informers.of(services, { project: keepOf.service })
  const sliceInformer = informers.of(endpointSlices, { project: keepOf.endpointSlice })
  const forwarding = composeForwardingCheck(platform, {
    membership,
    sessions: bgp,
    services: serviceInformer,
    nodes: nodeInformer,
  })
  const dhcp = composeDhcp(platform, {
    interfaces: responder,
    membership,
    onLeasedChange: () => announcing.reprocessAll(),
  })
  const bindAddress = watchAddress?.(responder)
  const { layer2, tasks: layer2Tasks } = composeLayer2(platform, {
    responder,
    membership,
    services: serviceInformer,
    excludes,
    hasLostAddress: () => bindAddress?.isLost ?? false,
  })
  const announcing = new SpeakerController({
    node,
    services: serviceInformer,
    endpointSlices: sliceInformer,
    nodes: nodeInformer,
    membership,
    forwarding,
    leases: dhcp,
    protocols: [bgp, layer2],
    onProgress,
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
  // Compiling the program and reading the first lists leave several MB of freed memory behind.
  void announcing.whenLoaded().then(trimHeap)
  const setPeers = followPeers(bgpSide, announcing)
  // An undefined one removes what the previous process wrote.
  const annotations: Record<string, string | undefined> = { [LINK_PREFIXES_ANNOTATION]: undefined }
  const annotate = (name: string) => (text: string | undefined) => {
    annotations[name] = text
    config.annotationsChanged()
  }
  const publish = annotate(LINK_PREFIXES_ANNOTATION)
  const prefixes = composeLinkPrefixes({ interfaces: responder, publish, clock, log })
  const oldPrefixes = new OldPrefixTimer(clock, config => announcing.setConfig(config))
  const config: ConfigLoader = new ConfigLoader({
    kube,
    clock,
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
      nodes: nodeInformer,
      ...bgpSide.sources,
    },
    parse,
    states: informers.of(configurationStates),
    annotations: () => annotations,
    apply: config => {
      const result = oldPrefixes.setConfig(config)
      prefixes.setPools(config.pools)
      dhcp.setPools(config.pools)
      if (config.bgp !== undefined) setPeers(config.bgp)
      return result
    },
    whyNotApplied: announcing.whyNotApplied,
    reprocessAll: () => announcing.reprocessAll(),
  })
  bgpSide.onRefusal?.(why => config.setRefusal(why))
  const statusOptions = {
    node,
    namespace,
    owner: { apiVersion: 'v1', kind: 'Pod', name: pod.name, uid: pod.uid },
    loaded: announcing.whenLoaded(),
    kube,
    hash: sha256,
    clock,
    log,
  }
  const onPeersChange = (listener: () => void) => bgp.onPeersChange(listener)
  // Announcements do not need the status objects, which are as many as the Services.
  const after = Promise.all([serviceInformer.whenSynced(), sliceInformer.whenSynced()])
  const statuses = [
    new ServiceStatusController(layer2Status(layer2), {
      ...statusOptions,
      statuses: informers.of(serviceL2Statuses, { project: keepOf.status, after }),
    }),
    new ServiceStatusController(bgpStatus(bgp), {
      ...statusOptions,
      statuses: informers.of(serviceBGPStatuses, { namespace, project: keepOf.status, after }),
    }),
    ...(sessions ? [new SessionStateWriter({ ...statusOptions, sessions, onPeersChange })] : []),
  ]
  const leaving: Task = {
    name: 'layer 2 release',
    start: () => {},
    stop: () => layer2.releaseAddresses(),
    ready: () => true,
  }
  const probing = probeRoute({
    node,
    clock,
    log,
    membership,
    activeTests: flags['active-tests'],
    neighbors: responder,
    interfaces: responder,
    network: new LinuxNodeNetwork(),
    client: new LinuxClientProbe(clock, random),
    openCapture,
    tracing: linuxTracing,
    proxy: proxyOptions(platform, nodeInformer),
    random,
    streams: systemStreams,
    excludes,
    testRouters: () => bgp.testRouters(),
    routers: () => bgp.state().flatMap(({ address }) => parseAddress(address) ?? []),
    services: serviceInformer,
    endpointSlices: sliceInformer,
    nodes: nodeInformer,
  })
  return {
    routes: {
      [STATE_PATH]: stateRoute({
        node,
        announcing,
        config,
        bgp,
        troubles: () => ({ ...troubles(), lostAddress: bindAddress?.isLost ? flags['ml-bindaddr'] : undefined }),
        frrK8s: bgpSide.frrK8s,
        connections: linuxRouterWatch,
      }),
      [PROBE_PATH]: probing,
    },
    serves: annotate(CERTIFICATE_ANNOTATION),
    // Stopped in reverse order: prepare to release the addresses, tell the other speakers, then answer until each
    // address is taken over.
    tasks: [
      responder,
      composeNodeReporter(platform, membership), // stops late, because it may wait for a probe
      ...bgpSide.tasks,
      forwarding,
      dhcp,
      announcing,
      ...layer2Tasks,
      prefixes,
      oldPrefixes,
      config,
      ...statuses,
      ...membershipTasks,
      ...(bindAddress ? [bindAddress] : []),
      leaving,
    ],
  }
}

async function readExclusions(): Promise<Exclusions> {
  try {
    return exclusionsOf(await parseYaml(readFileSync(EXCLUSIONS, 'utf8')))
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT') return NO_EXCLUSIONS
    throw new Fatal({ op: 'startup', error, msg: 'failed to parse announcedInterfacesToExclude from configMap' })
  }
}

export const main = (args: readonly string[]) => runDaemon(speaker, args)
