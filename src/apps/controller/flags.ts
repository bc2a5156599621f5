import { parseDuration } from '../../core/config/index.ts'
import { commonFlags } from '../common-flags.ts'
import { Fatal } from '../daemon.ts'
import type { FlagSpecs, FlagValues } from '../flags.ts'

export const controllerFlags = {
  ...commonFlags,
  'ml-secret-name': {
    type: 'string',
    default: '',
    env: 'METALLB_ML_SECRET_NAME',
    help: 'name of the memberlist Secret to create; empty: none',
  },
  deployment: {
    type: 'string',
    default: '',
    env: 'METALLB_DEPLOYMENT',
    help: 'Deployment that owns the Secrets that the controller creates',
  },
  'service-conditions': {
    type: 'bool',
    default: true,
    help: 'set conditions on Services: why there is no address, and the records of pool, addresses and layer 2 owner',
  },
  'service-annotations': {
    type: 'bool',
    default: true,
    help: "copy the records in a Service's status to the annotations controller.metallb.io/*, for backups",
  },
  'keep-until-replaced': {
    type: 'bool',
    default: false,
    help: 'a Service that requests another address keeps its current one until the requested one is free',
  },
  'fast-endpoint-removal': {
    type: 'bool',
    default: false,
    help:
      'mark the Pods behind our Services as not ready when most speakers find their node dead; ' +
      'needs further permissions',
  },
  'endpoint-removal-delay': {
    type: 'string',
    default: '0s',
    help: 'a node that is back within this time keeps its endpoints and its UDP flows; high availability sets 4s',
  },
  'remove-backend-endpoints': {
    type: 'bool',
    default: false,
    help:
      'extend --fast-endpoint-removal to the back ends of Ingresses, HTTPRoutes, GRPCRoutes and IngressRoutes, ' +
      'and update EndpointSlices directly; needs further permissions',
  },
  'no-fail-back': {
    type: 'bool',
    default: false,
    help: 'a node keeps its layer 2 addresses when an equally good node returns or joins',
  },
  'no-pools-grace': {
    type: 'string',
    default: 'unlimited',
    help: 'how long Services keep their addresses while no pool exists, e.g. 5m; 0: they lose them at once',
  },
  'pool-return-grace': {
    type: 'string',
    default: '1m',
    help: 'how long Services keep the addresses of a deleted or missing pool while other pools exist',
  },
  'disable-cert-rotation': { type: 'bool', default: false, help: 'do not create or rotate the webhook certificate' },
  'cert-dir': {
    type: 'string',
    default: '/tmp/k8s-webhook-server/serving-certs',
    help: 'where the webhook certificate is mounted',
  },
  'cert-service-name': { type: 'string', default: 'metallb-webhook-service', help: 'Service name in the certificate' },
  'webhook-secret': { type: 'string', default: 'metallb-webhook-cert', help: 'Secret with the webhook certificate' },
  'webhook-mode': { type: 'string', default: 'enabled', help: 'enabled, disabled or onlywebhook' },
  'webhook-port': { type: 'int', default: 9443, help: 'HTTPS port of the webhooks' },
  'webhook-shutdown-delay': {
    type: 'string',
    default: '5s',
    help: 'how long webhooks are still answered after SIGTERM, until the cluster sends them elsewhere',
  },
  'webhook-http2': { type: 'bool', default: false, help: 'offer HTTP/2 on the webhook port' },
  'strict-native': {
    type: 'bool',
    default: false,
    help: "in native BGP mode, reject configurations that only upstream's FRR modes support",
  },
} as const satisfies FlagSpecs

export type ControllerFlags = FlagValues<typeof controllerFlags>

/** Returns milliseconds. @throws Fatal unless the value is a duration of 0 or more */
export function readDuration(
  flags: ControllerFlags,
  name: 'no-pools-grace' | 'pool-return-grace' | 'webhook-shutdown-delay' | 'endpoint-removal-delay',
): number {
  const provided = flags[name]
  const nanoseconds = parseDuration(provided)
  if (nanoseconds !== undefined && nanoseconds >= 0n) return Number(nanoseconds / 1_000_000n)
  throw new Fatal({ op: 'startup', msg: `invalid ${name}, must be a duration such as 5m`, provided })
}
