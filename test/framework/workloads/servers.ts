/** Servers on port 8080, whose Pods have the label `app`. They are for a real cluster, unless they say otherwise. */
import { BUSYBOX_IMAGE } from '../kubernetes/setup/components.ts'

const READINESS_PROBE = { tcpSocket: { port: 8080 }, periodSeconds: 1, timeoutSeconds: 5 }

export const ECHO_SCRIPT = "net.createServer(socket => socket.on('error', () => {}).pipe(socket)).listen(8080)"
const HTTP_SCRIPT = `http.createServer((_, response) => response.end('ok'))
  .on('upgrade', (_, socket) => socket.on('error', () => {}).pipe(socket)).listen(8080)`

/** Answers TCP and UDP with the variable NODE. */
export function nameScript(port: number): string {
  return `net.createServer(socket => socket.on('error', () => {}).end(process.env.NODE)).listen(${port});
    const udp = dgram.createSocket('udp6', (_, from) => udp.send(process.env.NODE, from.port, from.address));
    udp.bind(${port})`
}

/** The fields of a container that runs the script with the Node.js of our image. */
export function runsScript(script: string): object {
  return { image: 'placeholder.invalid/metallb-ts/speaker:next', command: ['node', '-e', script] }
}

export const ECHO_CONTAINER = {
  name: 'echo',
  ...runsScript(ECHO_SCRIPT),
  resources: { requests: { cpu: '100m' } },
  readinessProbe: READINESS_PROBE,
}

/**
 * Without its CPU request it would hardly run while other Pods start on a busy machine, and its queue of nine
 * connections would overflow.
 */
export const WEB_CONTAINER = {
  name: 'web',
  image: BUSYBOX_IMAGE,
  command: ['httpd', '-f', '-p', '8080', '-h', '/www'],
  resources: { requests: { cpu: '400m' } },
  env: [{ name: 'NODE', valueFrom: { fieldRef: { fieldPath: 'spec.nodeName' } } }],
}

/** A Pod of the lab. Its web server also echoes. */
export function podYaml(name: string, app: string, node?: string): string {
  return `
apiVersion: v1
kind: Pod
metadata: { name: ${name}, labels: { app: ${app} } }
spec: { ${node ? `nodeName: ${node}, ` : ''}containers: [{ name: web, image: lab/web,
  ports: [{ containerPort: 8080 }] }] }
---`
}

/** Pods of the lab for the app `web`: the first on node1, the second on node2, and so on. */
export function webPodsYaml(names: readonly string[]): string {
  return names.map((name, index) => podYaml(name, 'web', `node${index + 1}`)).join('')
}

/** `pod` is the spec of its Pods, which end at once unless that says otherwise. */
export function workloadYaml(
  kind: 'DaemonSet' | 'Deployment',
  app: string,
  pod: object,
  options: Options = {},
): string {
  const labels = { app }
  const template = { metadata: { labels }, spec: { terminationGracePeriodSeconds: 0, ...pod } }
  return `
apiVersion: apps/v1
kind: ${kind}
metadata: ${JSON.stringify({ name: app, namespace: options.namespace })}
spec: ${JSON.stringify({ replicas: options.replicas, selector: { matchLabels: labels }, template })}
---`
}

interface Options {
  readonly namespace?: string
  readonly replicas?: number
}

/** A web server on each node that the selector matches. */
export function webServers(app: string, nodeSelector: object = {}): string {
  return workloadYaml('DaemonSet', app, { nodeSelector, containers: [WEB_CONTAINER] })
}

/** An echo server on each node that the selector matches. */
export function echoServers(app: string, nodeSelector: object = {}): string {
  return workloadYaml('DaemonSet', app, { nodeSelector, containers: [ECHO_CONTAINER] })
}

/** A server on each node that the selector matches. It answers TCP and UDP with the name of its node. */
export function namedServers(app: string, nodeSelector: object = {}): string {
  const container = { ...WEB_CONTAINER, ...runsScript(nameScript(8080)), readinessProbe: READINESS_PROBE }
  return workloadYaml('DaemonSet', app, { nodeSelector, containers: [container] })
}

/** Pods on different nodes. They are no DaemonSet, because `kubectl drain` would leave that alone. */
export function spreadServers(app: string, container: object, options: Options): string {
  const apart = { topologyKey: 'kubernetes.io/hostname', labelSelector: { matchLabels: { app } } }
  const affinity = { podAntiAffinity: { requiredDuringSchedulingIgnoredDuringExecution: [apart] } }
  return workloadYaml(
    'Deployment',
    app,
    { affinity, terminationGracePeriodSeconds: 5, containers: [container] },
    options,
  )
}

/**
 * Web servers on different nodes, which also echo, and keep serving for some seconds while they terminate. They use
 * Node.js, because the listen queue of busybox's server overflows on a busy machine.
 */
export function gracefulServers(app: string, replicas: number): string {
  const container = {
    name: 'web',
    ...runsScript(HTTP_SCRIPT),
    resources: { requests: { cpu: '400m' } },
    readinessProbe: READINESS_PROBE,
    lifecycle: { preStop: { sleep: { seconds: 4 } } },
  }
  return spreadServers(app, container, { replicas })
}
