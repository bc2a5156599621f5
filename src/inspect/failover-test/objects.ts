/** The objects that the test creates. */
import type { JobResource, PodResource, ServiceResource } from '../../api/index.ts'
import { FAMILY_NAMES, type Family } from '../../core/ip/index.ts'

/** The name is fixed, so that a second run gets the same address back from a pool's quarantine. */
export const NAME = 'metallbctl-test'
/** Firewalls between the user and the cluster are most likely to admit this port. */
export const PORT = 80
/** The objects outlive a killed command by this time at most. */
export const LIFETIME_S = 120

/** The Pods with this label are the Service's endpoints. */
export const ENDPOINT_LABEL = `${NAME}-endpoint`
export const POD_SELECTOR = `app.kubernetes.io/name=${NAME}`

const LABELS = { 'app.kubernetes.io/name': NAME }
const POD_PORT = 8080
const NOBODY = 65534

/** It is an argument, and no program of the image, so that the images of every release can run it. */
const SERVER = `const answer = (request, response) => response.end(process.env.NODE_NAME + '\\n')
http.createServer({ keepAliveTimeout: 0 }, answer).listen(${POD_PORT})`

export interface ServiceSettings {
  readonly namespace: string
  readonly family: Family
  readonly pool?: string | undefined
  /** Empty: MetalLB handles the Services without a class. */
  readonly lbClass: string
}

export interface PodSettings {
  readonly node: string
  /** The image of the node's speaker. */
  readonly image: string
  readonly imagePullSecrets?: { name: string }[] | undefined
}

export function serviceOf({ namespace, family, pool, lbClass }: ServiceSettings): ServiceResource {
  const spec = {
    type: 'LoadBalancer',
    ...(lbClass && { loadBalancerClass: lbClass }),
    externalTrafficPolicy: 'Local',
    allocateLoadBalancerNodePorts: false,
    ipFamilies: [FAMILY_NAMES[family]],
    selector: { [ENDPOINT_LABEL]: 'true' },
    ports: [{ port: PORT, targetPort: POD_PORT }],
  }
  const annotations = { ...(pool !== undefined && { 'metallb.io/address-pool': pool }) }
  return { metadata: { name: NAME, namespace, labels: LABELS, annotations }, spec }
}

/** The Pod meets the Pod Security Standard `restricted`. */
export function podOf(namespace: string, name: string, settings: PodSettings): PodResource {
  const container = {
    name: 'server',
    image: settings.image,
    imagePullPolicy: 'IfNotPresent',
    command: ['/usr/bin/node', '--eval', SERVER],
    env: [{ name: 'NODE_NAME', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
    readinessProbe: { tcpSocket: { port: POD_PORT }, periodSeconds: 1, timeoutSeconds: 5 },
    resources: { requests: { cpu: '10m', memory: '32Mi' }, limits: { cpu: '500m', memory: '128Mi' } },
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      readOnlyRootFilesystem: true,
      runAsNonRoot: true,
      runAsUser: NOBODY,
      seccompProfile: { type: 'RuntimeDefault' },
    },
  }
  const spec = {
    // The scheduler is bypassed, so it cannot evict another Pod to make room.
    nodeName: settings.node,
    tolerations: [{ operator: 'Exists' }],
    containers: [container],
    imagePullSecrets: settings.imagePullSecrets,
    automountServiceAccountToken: false,
    restartPolicy: 'Never',
    terminationGracePeriodSeconds: 0,
  }
  return { metadata: { name, namespace, labels: LABELS }, spec }
}

/**
 * The Job starts no Pod, and is only a timer. Kubernetes deletes it at its deadline, and with it the objects that it
 * owns. Its template is there because the API requires one.
 */
export function jobOf(namespace: string, settings: PodSettings): JobResource {
  const spec = {
    parallelism: 0,
    activeDeadlineSeconds: LIFETIME_S,
    ttlSecondsAfterFinished: 0,
    template: { spec: podOf(namespace, NAME, settings).spec },
  }
  return { metadata: { name: NAME, namespace, labels: LABELS }, spec }
}
