/** `metallb controller`: assigns addresses to Services of type LoadBalancer. */

import { LeaderElection } from '../../adapters/kube/index.ts'
import { CERTIFICATE_ANNOTATION, configMaps, services } from '../../api/index.ts'
import { ServiceController, type ServiceControllerOptions } from '../../control/controller/services/index.ts'
import { ADDRESS_SOURCES } from '../../control/shared/address-sources.ts'
import { ClusterUse } from '../../control/shared/cluster-use/index.ts'
import { CertificateNote, ConfigLoader, type ConfigLoaderOptions } from '../../control/shared/config/index.ts'
import type { Task } from '../../ports/index.ts'
import type { Composition, Daemon, Platform } from '../daemon.ts'
import { Fatal, runDaemon } from '../daemon.ts'
import { tasksAt } from '../feature.ts'
import { type ControllerFeature, FEATURES } from './features/index.ts'
import { type ControllerFlags, controllerFlags, readDuration } from './flags.ts'
import { composeMemberlistSecret } from './memberlist-secret.ts'
import { type ControllerParts, composeParts, nodeCache, poolSources } from './parts.ts'
import { webhookTasks } from './webhooks.ts'

const WEBHOOK_MODES = ['enabled', 'disabled', 'onlywebhook']

const controller: Daemon<typeof controllerFlags> = {
  name: 'controller',
  flags: controllerFlags,
  check(flags) {
    const value = flags['webhook-mode']
    if (!WEBHOOK_MODES.includes(value)) throw new Fatal({ error: 'invalid webhookmode value', value })
    if (flags['no-fail-back'] && !flags['service-conditions'] && !flags['service-annotations'])
      throw new Fatal({ op: 'startup', msg: '--no-fail-back needs --service-conditions or --service-annotations' })
    if (flags['remove-backend-endpoints'] && !flags['fast-endpoint-removal'])
      throw new Fatal({ op: 'startup', msg: '--remove-backend-endpoints needs --fast-endpoint-removal' })
    graceTimes(flags)
    readDuration(flags, 'webhook-shutdown-delay')
    readDuration(flags, 'endpoint-removal-delay')
  },
  compose,
}

async function compose(platform: Platform<ControllerFlags>): Promise<Composition> {
  const parts = composeParts(platform)
  const { flags, kube, states, further, parse, annotations, clock, log, namespace, pod } = parts
  const restorer = await composeMemberlistSecret(parts, further)
  const note = new CertificateNote({ kube, states, clock, log, namespace, pod })
  const serves = (fingerprint: string) => {
    note.publish(fingerprint)
    annotations.set(CERTIFICATE_ANNOTATION, fingerprint)
  }
  // This mode reports whether the configuration is valid, but does not apply it.
  if (flags['webhook-mode'] === 'onlywebhook')
    return { serves, tasks: [note, ...webhookTasks(parts, parse), composeConfig(parts, () => 'success')] }
  const clusterUse = composeClusterUse(parts)
  const webhooks = webhookTasks(parts, parse, () => clusterUse.ranges)
  return { serves, tasks: [note, ...webhooks, ...restorer, ...allocationTasks(parts, clusterUse)] }
}

function allocationTasks(parts: ControllerParts, clusterUse: ClusterUse): Task[] {
  const leads = (): boolean => leadership.leading
  const arePoolsBehind = (): boolean => config.arePoolsBehind
  const allocation = composeAllocation(parts, { clusterUse, leads, arePoolsBehind })
  const features = FEATURES.map(feature => feature({ ...parts, allocation, clusterUse, leads }))
  const config = composeConfig(parts, ({ pools }) => {
    for (const feature of features) feature.setPools?.(pools)
    return allocation.setPools(pools)
  })
  config.setReporting(false)
  const leadership = composeLeadership(parts, features, allocation, config)
  const caches: Task = {
    name: 'further caches',
    start: () => parts.further.start(),
    stop: () => parts.further.stop(),
  }
  return [
    ...tasksAt('beforeAllocation', features),
    clusterUse,
    allocation,
    config,
    caches,
    ...tasksAt('afterConfig', features),
    // Last to start and first to stop, so that no other controller starts while this one still writes.
    leadership,
  ]
}

function composeClusterUse(parts: ControllerParts): ClusterUse {
  const { informers, flags, kube, clock, log } = parts
  return new ClusterUse({
    nodes: nodeCache(parts),
    services: informers.of(services, { whole: true }),
    lbClass: flags['lb-class'],
    api: kube,
    clock,
    log,
  })
}

function composeAllocation(
  parts: ControllerParts,
  others: Pick<ServiceControllerOptions, 'clusterUse' | 'leads' | 'arePoolsBehind'>,
): ServiceController {
  const { flags, log, metrics, informers, further, recorder, namespace, clock } = parts
  return new ServiceController({
    services: informers.of(services, { whole: true }), // whole, because it is written back
    api: parts.writer,
    recorder,
    log,
    metrics,
    clock,
    lbClass: flags['lb-class'],
    sources: ADDRESS_SOURCES,
    active: false,
    conditions: flags['service-conditions'],
    annotations: flags['service-annotations'],
    keepUntilReplaced: flags['keep-until-replaced'],
    ...graceTimes(flags),
    ...others,
    configMaps: further.of(configMaps, { namespace, dispensable: true }),
  })
}

function composeConfig(parts: ControllerParts, apply: ConfigLoaderOptions['apply']): ConfigLoader {
  const { log, metrics, kube, states, annotations, parse, namespace, pod, clock } = parts
  const loader = new ConfigLoader({
    kube,
    clock,
    log,
    metrics,
    namespace,
    pod,
    parse,
    apply,
    sources: poolSources(parts),
    states,
    annotations: () => annotations.current(),
  })
  annotations.onChange(() => loader.annotationsChanged())
  return loader
}

function composeLeadership(
  { kube, random, log, namespace, pod }: ControllerParts,
  features: readonly ControllerFeature[],
  allocation: ServiceController,
  config: ConfigLoader,
): LeaderElection {
  let isActive = false
  let isPrepared = false
  void Promise.all(features.map(({ prepared }) => prepared)).then(() => {
    isPrepared = true
    allocation.setActive(isActive)
  })
  function setActive(active: boolean): Promise<unknown> {
    isActive = active
    allocation.setActive(active && isPrepared)
    config.setReporting(active)
    return Promise.all(features.map(feature => feature.setActive?.(active)))
  }
  return new LeaderElection({
    api: kube,
    clock: kube.connection.serverClock, // metallbctl reads the age of the Lease
    random,
    log,
    lease: { namespace, name: 'metallb-controller' },
    identity: `${pod.name}_${pod.uid}`,
    onStarted: () => void setActive(true),
    onStopped: async () => {
      await setActive(false)
      await allocation.whenIdle() // a pending write may use an address that the next controller assigns
    },
  })
}

function graceTimes(flags: ControllerFlags): { noPoolsGraceMs: number; poolReturnGraceMs: number } {
  const unlimited = flags['no-pools-grace'] === 'unlimited'
  return {
    noPoolsGraceMs: unlimited ? Number.POSITIVE_INFINITY : readDuration(flags, 'no-pools-grace'),
    poolReturnGraceMs: readDuration(flags, 'pool-return-grace'),
  }
}

export const main = (args: readonly string[]) => runDaemon(controller, args)
