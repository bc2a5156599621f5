/** Traefik as an ingress controller on a real cluster, and applications behind it. It needs `install_traefik`. */
import { BUSYBOX_IMAGE } from '../kubernetes/setup/components.ts'
import { TRAEFIK } from '../programs.ts'
import { runsScript, workloadYaml } from './servers.ts'

const LOADER = process.arch === 'arm64' ? '/lib/ld-linux-aarch64.so.1' : '/lib64/ld-linux-x86-64.so.2'

export interface TraefikOptions {
  readonly namespace?: string
  readonly ingressClass?: string
  readonly args?: readonly string[]
  readonly env?: readonly object[]
  readonly configMaps?: readonly { readonly name: string; readonly mountPath: string }[]
}

/** Traefik on each node, with its default timeouts. Its Pods have the label `app`, and the port `web`. */
export function traefikYaml(app: string, options: TraefikOptions = {}): string {
  const { namespace = 'default', ingressClass = 'traefik', args = [], env, configMaps = [] } = options
  // The program is mounted, because each node would need many seconds to import an image of 270 MB.
  const files = Object.entries({ '/traefik': TRAEFIK, [LOADER]: LOADER })
  const container = {
    name: 'traefik',
    image: BUSYBOX_IMAGE,
    command: [
      '/traefik',
      '--global.checkNewVersion=false',
      '--global.sendAnonymousUsage=false',
      '--entryPoints.web.address=:80',
      '--ping',
      `--providers.kubernetesIngress.ingressClass=${ingressClass}`,
      ...args,
    ],
    env,
    ports: [{ name: 'web', containerPort: 80 }],
    resources: { requests: { cpu: '100m' } },
    readinessProbe: { httpGet: { path: '/ping', port: 8080 }, periodSeconds: 2, timeoutSeconds: 5 },
    volumeMounts: [
      ...files.map(([mountPath], i) => ({ name: `file-${i}`, mountPath, readOnly: true })),
      ...configMaps.map(({ name, mountPath }) => ({ name, mountPath })),
    ],
  }
  const pod = {
    serviceAccountName: app,
    containers: [container],
    volumes: [
      ...files.map(([, path], i) => ({ name: `file-${i}`, hostPath: { path, type: 'File' } })),
      ...configMaps.map(({ name }) => ({ name, configMap: { name } })),
    ],
  }
  return `
apiVersion: networking.k8s.io/v1
kind: IngressClass
metadata: { name: ${ingressClass} }
spec: { controller: traefik.io/ingress-controller }
---${accountYaml(app, namespace)}${workloadYaml('DaemonSet', app, pod, { namespace })}`
}

function accountYaml(name: string, namespace: string): string {
  return `
apiVersion: v1
kind: ServiceAccount
metadata: { name: ${name}, namespace: ${namespace} }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: ${name} }
rules:
  - { apiGroups: ['', discovery.k8s.io, networking.k8s.io], resources: ['*'], verbs: [list, watch] }
  - { apiGroups: [gateway.networking.k8s.io], resources: ['*'], verbs: [get, list, watch, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata: { name: ${name} }
roleRef: { apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: ${name} }
subjects: [{ kind: ServiceAccount, name: ${name}, namespace: ${namespace} }]
---`
}

/** A web server on each node, which answers "APP NODE". Unlike busybox, it lets Traefik reuse its connections. */
export function backendServers(app: string, namespace?: string): string {
  const script = `process.on('SIGTERM', () => process.exit())
    http.createServer((_, response) => response.end('${app} ' + process.env.NODE)).listen(8080)`
  const container = {
    name: 'web',
    ...runsScript(script),
    env: [{ name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
    resources: { requests: { cpu: '100m' } },
    readinessProbe: { tcpSocket: { port: 8080 }, periodSeconds: 2, timeoutSeconds: 5 },
    lifecycle: { preStop: { sleep: { seconds: 4 } } }, // Traefik applies a change up to 2 s late
  }
  return workloadYaml('DaemonSet', app, { terminationGracePeriodSeconds: 6, containers: [container] }, { namespace })
}

interface ApplicationOptions extends Pick<TraefikOptions, 'namespace' | 'ingressClass'> {
  /** Default: /APP. */
  readonly path?: string
  /** Fast endpoint removal leaves its Pods alone. */
  readonly isExempt?: boolean
}

/** Web servers, their Service and an Ingress. A client that returns its cookie stays with its Pod. */
export function applicationYaml(app: string, options: ApplicationOptions = {}): string {
  const { namespace = 'default', ingressClass = 'traefik', path = `/${app}`, isExempt } = options
  const annotations = {
    'metallb.io/remove-endpoints': isExempt ? 'false' : undefined,
    'traefik.ingress.kubernetes.io/service.sticky.cookie': 'true',
  }
  return `${backendServers(app, namespace)}
apiVersion: v1
kind: Service
metadata: ${JSON.stringify({ name: app, namespace, annotations })}
spec: { selector: { app: ${app} }, ports: [{ port: 80, targetPort: 8080 }] }
---
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: { name: ${app}, namespace: ${namespace} }
spec:
  ingressClassName: ${ingressClass}
  rules:
    - http:
        paths: [{ path: ${path}, pathType: Prefix, backend: { service: { name: ${app}, port: { number: 80 } } } }]
---`
}
