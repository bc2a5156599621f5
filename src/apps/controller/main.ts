/** `metallb controller`: assigns addresses to Services of type LoadBalancer. */
import { Informers, LeaderElection } from '../../adapters/kube/index.ts'
import {
  type BgpMode,
  bfdProfiles,
  bgpAdvertisements,
  bgpPeers,
  CERTIFICATE_ANNOTATION,
  communities,
  configMaps,
  configurationStates,
  FAST_ENDPOINT_REMOVAL_ANNOTATION,
  ipAddressPools,
  l2Advertisements,
  namespaces,
  nodes,
  type ParseOptions,
  services,
} from '../../api/index.ts'
import { Notices } from '../../control/controller/notices/index.ts'
import { PoolStatusController } from '../../control/controller/pool-status/index.ts'
import { ServiceController } from '../../control/controller/services/index.ts'
import { ClusterUse, onlyAddresses } from '../../control/shared/cluster-use/index.ts'
import { CertificateNote, ConfigLoader, type ConfigLoaderOptions } from '../../control/shared/config/index.ts'
import type { Task } from '../../ports/index.ts'
import type { Composition, Daemon, Platform } from '../daemon.ts'
import { Fatal, runDaemon } from '../daemon.ts'
import { composeEndpointRemover } from './dead-nodes.ts'
import { composeDhcp } from './dhcp.ts'
import { type ControllerFlags, controllerFlags, readDuration } from './flags.ts'
import { composeLinkPrefixes } from './link-prefix.ts'
import { composeMemberlistSecret } from './memberlist-secret.ts'
import { webhookTasks } from './webhooks.ts'

/**
 * Another controller takes over five seconds after this one stopped leading, at the earliest. Writes must end before
 * that.
 */
const WRITE_MS = 4_000
const WEBHOOK_MODES = ['enabled', 'disabled', 'onlywebhook']

export const controller: Daemon<typeof controllerFlags> = {
  name: 'controller',
  flags: controllerFlags,
  check(flags) {
    const value = flags['webhook-mode']
    if (!WEBHOOK_MODES.includes(value)) throw new Fatal({ error: 'invalid webhookmode value', value })
    graceTimes(flags)
    readDuration(flags, 'webhook-shutdown-delay')
  },
  compose,
}

async function compose(platform: Platform<ControllerFlags>): Promise<Composition> {
  const further = furtherCaches(platform)
  const restorer = await composeMemberlistSecret(platform, further)
  const parse = parseOptions(platform.flags, process.env.METALLB_BGP_TYPE)
  const notes: StateNotes = { annotations: {}, changed: () => {} }
  const { kube, informers, clock, log, namespace, pod } = platform
  const note = new CertificateNote({ kube, states: informers.of(configurationStates), clock, log, namespace, pod })
  const serves = (fingerprint: string) => {
    note.publish(fingerprint)
    notes.annotations[CERTIFICATE_ANNOTATION] = fingerprint
    notes.changed()
  }
  if (platform.flags['webhook-mode'] === 'onlywebhook')
    return { serves, tasks: [note, ...webhookTasks(platform, parse), configurationReport(platform, parse, notes)] }
  const clusterUse = clusterUseOf(platform, further)
  const webhooks = webhookTasks(platform, parse, () => clusterUse.ranges)
  const removesEndpoints = platform.flags['fast-endpoint-removal']
  notes.annotations[FAST_ENDPOINT_REMOVAL_ANNOTATION] = removesEndpoints ? 'true' : undefined
  const removal = removesEndpoints ? [composeEndpointRemover(platform, further)] : []
  const allocation = allocationTasks(platform, parse, notes, further, clusterUse)
  return { serves, tasks: [note, ...webhooks, ...restorer, ...removal, ...allocation] }
}

/** What the ConfigurationState of the controller has beside its status. */
interface StateNotes {
  readonly annotations: Record<string, string | undefined>
  changed: () => void
}

/** An unknown mode is ignored, and only the common rules apply. */
function parseOptions({ 'strict-native': strictNative }: ControllerFlags, mode = 'native'): ParseOptions {
  const known = BGP_MODES.find(name => name === mode)
  return { strictNative, ...(known ? { mode: known } : {}) }
}

const BGP_MODES: readonly BgpMode[] = ['native', 'frr', 'frr-k8s']

/** Reports in the ConfigurationState whether the configuration is valid, but does not apply it. */
function configurationReport(platform: Platform<ControllerFlags>, parse: ParseOptions, notes: StateNotes): Task {
  return configLoader(platform, parse, notes, () => 'success')
}

function configLoader(
  { log, metrics, kube, informers, namespace, pod, clock }: Platform<ControllerFlags>,
  parse: ParseOptions,
  notes: StateNotes,
  apply: ConfigLoaderOptions['apply'],
): ConfigLoader {
  const loader = new ConfigLoader({
    kube,
    clock,
    log,
    metrics,
    namespace,
    pod,
    parse,
    apply,
    sources: poolSources(informers, namespace),
    states: informers.of(configurationStates),
    annotations: () => notes.annotations,
    reprocessAll: () => {},
  })
  notes.changed = () => loader.annotationsChanged()
  return loader
}

/** The objects that allocation depends on. */
function poolSources(informers: Informers, namespace: string) {
  return {
    pools: informers.of(ipAddressPools, { namespace }),
    communities: informers.of(communities, { namespace }),
    namespaces: informers.of(namespaces),
  }
}

/**
 * Caches that readiness does not wait for. Old BGPPeers are converted by the webhook of a ready controller, so a
 * controller that waited for them would wait for itself. Listing Nodes may be forbidden.
 */
function furtherCaches({ kube, clock, random, log }: Platform<ControllerFlags>): Informers {
  return new Informers({ client: kube, clock, random, log })
}

function clusterUseOf(platform: Platform<ControllerFlags>, further: Informers): ClusterUse {
  const { informers, flags, kube, clock, log } = platform
  // Upstream's ClusterRole allows the controller to list Nodes, but not to watch them.
  const nodeCache = further.of(nodes, { project: onlyAddresses, timing: { pollMs: 300_000 } })
  return new ClusterUse({
    nodes: nodeCache,
    services: informers.of(services, { whole: true }),
    lbClass: flags['lb-class'],
    api: kube,
    clock,
    log,
  })
}

function noticesOf(
  platform: Platform<ControllerFlags>,
  parse: ParseOptions,
  further: Informers,
  clusterUse: ClusterUse,
): Notices {
  const { flags, informers, recorder, namespace, clock } = platform
  const sources = {
    ...poolSources(informers, namespace),
    l2Advertisements: further.of(l2Advertisements, { namespace }),
    bgpAdvertisements: further.of(bgpAdvertisements, { namespace }),
    peers: further.of(bgpPeers, { namespace }),
    bfdProfiles: further.of(bfdProfiles, { namespace }),
  }
  const followed = informers.of(services, { whole: true })
  const lbClass = flags['lb-class']
  return new Notices({ sources, services: followed, namespace, parse, lbClass, clusterUse, recorder, clock })
}

function allocationTasks(
  platform: Platform<ControllerFlags>,
  parse: ParseOptions,
  notes: StateNotes,
  further: Informers,
  clusterUse: ClusterUse,
): Task[] {
  const { flags, log, metrics, kube, informers, recorder, namespace, pod, clock, random } = platform
  const pools = informers.of(ipAddressPools, { namespace })
  const allocation = new ServiceController({
    services: informers.of(services, { whole: true }), // whole, because it is written back
    api: kube.within(WRITE_MS),
    recorder,
    log,
    metrics,
    clock,
    lbClass: flags['lb-class'],
    active: false,
    leads: () => leadership.leading,
    conditions: flags['service-conditions'],
    keepUntilReplaced: flags['keep-until-replaced'],
    ...graceTimes(flags),
    clusterUse,
    configMaps: further.of(configMaps, { namespace }),
  })
  const dhcp = composeDhcp(platform, allocation)
  const prefixes = composeLinkPrefixes(platform, kube.within(WRITE_MS), () => leadership.leading)
  const config = configLoader(platform, parse, notes, ({ pools }) => {
    prefixes.setPools(pools)
    dhcp.setPools(pools)
    return allocation.setPools(pools)
  })
  config.setReporting(false)
  const status = new PoolStatusController({ pools, api: kube, usage: allocation, metrics, clock, log })
  const notices = noticesOf(platform, parse, further, clusterUse)
  // Last to start and first to stop, so that no other controller starts while this one still writes.
  const leadership = new LeaderElection({
    api: kube,
    clock,
    random,
    log,
    lease: { namespace, name: 'metallb-controller' },
    identity: `${pod.name}_${pod.uid}`,
    onStarted: () => {
      allocation.setActive(true)
      void dhcp.setActive(true)
      notices.setActive(true)
      void prefixes.setActive(true)
      config.setReporting(true)
    },
    onStopped: async () => {
      allocation.setActive(false)
      notices.setActive(false)
      config.setReporting(false)
      await Promise.all([prefixes.setActive(false), dhcp.setActive(false)])
      await allocation.whenIdle() // a pending write may use an address that the next controller assigns
    },
  })
  const caches: Task = {
    name: 'further caches',
    start: () => further.start(),
    stop: () => further.stop(),
    ready: () => true,
  }
  return [clusterUse, allocation, config, status, caches, notices, leadership]
}

function graceTimes(flags: ControllerFlags): { noPoolsGraceMs: number; poolReturnGraceMs: number } {
  const unlimited = flags['no-pools-grace'] === 'unlimited'
  return {
    noPoolsGraceMs: unlimited ? Number.POSITIVE_INFINITY : readDuration(flags, 'no-pools-grace'),
    poolReturnGraceMs: readDuration(flags, 'pool-return-grace'),
  }
}

export const main = (args: readonly string[]) => runDaemon(controller, args)
