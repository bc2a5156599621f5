/** The webhooks of a controller. Every replica serves them, not only the leader. */

import { x509Certificates } from '../../adapters/certificates/index.ts'
import { CertificateDirectory, WebhookServer } from '../../adapters/http/index.ts'
import {
  customResourceDefinitions,
  type ParseOptions,
  secrets,
  services,
  validatingWebhookConfigurations,
  WEBHOOK_CONFIGURATION,
} from '../../api/index.ts'
import { CertificateRotation, CONVERTED_CRD, ServingPair } from '../../control/controller/certificates/index.ts'
import { type PoolUsers, webhookHandlers } from '../../control/controller/webhooks/index.ts'
import type { UsedRange } from '../../core/allocator/index.ts'
import { sleep, type Task } from '../../ports/index.ts'
import type { Platform } from '../daemon.ts'
import { type ControllerFlags, readDuration } from './flags.ts'

/**
 * Returns the tasks in order of their start; empty if webhooks are disabled. `used` returns addresses that the cluster
 * itself uses.
 */
export function webhookTasks(
  platform: Platform<ControllerFlags>,
  parse: ParseOptions,
  used?: () => readonly UsedRange[],
): Task[] {
  const { flags, log, kube, clock, metrics, namespace, tls } = platform
  if (flags['webhook-mode'] === 'disabled') return []
  const server = new WebhookServer({
    clock,
    log,
    tls,
    port: flags['webhook-port'],
    http2: flags['webhook-http2'],
    handlers: webhookHandlers({ kube, namespace, parse, log, used, poolUsers: poolUsersOf(platform) }),
  })
  const serving = new ServingPair({
    certificates: x509Certificates,
    metrics,
    clock: kube.connection.serverClock,
    use: pair => server.use(pair),
  })
  const first = [server, lateRequests(platform, server), mountedFiles(platform, serving)]
  if (flags['disable-cert-rotation']) return first
  log.info({ op: 'startup', action: 'setting up cert rotation' })
  return [...first, rotation(platform, serving)]
}

function poolUsersOf({ flags, informers }: Platform<ControllerFlags>): PoolUsers {
  return {
    services: flags['webhook-mode'] === 'onlywebhook' ? undefined : informers.of(services, { whole: true }),
    lbClass: flags['lb-class'],
    returnGrace: flags['pool-return-grace'],
    noPoolsGrace: flags['no-pools-grace'],
  }
}

/**
 * Delays the stop of the server. API servers send requests here until every node knows that this pod stops, and if the
 * port were closed then, users' writes would be refused.
 */
function lateRequests({ flags, clock }: Platform<ControllerFlags>, server: WebhookServer): Task {
  const delayMs = readDuration(flags, 'webhook-shutdown-delay')
  const stop = () => {
    server.part()
    return sleep(clock, delayMs)
  }
  return { name: 'late webhook requests', start() {}, stop }
}

function mountedFiles({ flags, log, clock }: Platform<ControllerFlags>, serving: ServingPair): Task {
  const directory = new CertificateDirectory({ clock, log, dir: flags['cert-dir'] })
  return {
    name: 'webhook certificate files',
    start() {
      const pair = directory.read()
      if (pair !== undefined) serving.offer('files', pair)
      directory.watch(changed => serving.offer('files', changed))
    },
    stop: () => directory.stop(),
  }
}

function rotation(platform: Platform<ControllerFlags>, serving: ServingPair): CertificateRotation {
  const { flags, log, kube, namespace, informers } = platform
  const secretName = flags['webhook-secret']
  const named = (name: string) => ({ fieldSelector: `metadata.name=${name}` })
  return new CertificateRotation({
    kube,
    clock: kube.connection.serverClock, // it is the API server that checks the certificate
    log,
    namespace,
    secretName,
    deployment: flags.deployment,
    serving,
    certificates: x509Certificates,
    host: `${flags['cert-service-name']}.${namespace}.svc`,
    sources: {
      secrets: informers.of(secrets, { namespace, ...named(secretName) }),
      webhooks: informers.of(validatingWebhookConfigurations, named(WEBHOOK_CONFIGURATION)),
      crds: informers.of(customResourceDefinitions, named(CONVERTED_CRD)),
    },
  })
}
