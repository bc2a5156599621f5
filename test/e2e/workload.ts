/** Derives the settings of a container from the spec of its Pod, like a kubelet. */
import { readFileSync } from 'node:fs'
import { basename, join } from 'node:path'
import { parseAllDocuments } from 'yaml'
import { configMaps, secrets } from '../../src/api/kubernetes/index.ts'
import { type Lab, must } from '../../src/lab/index.ts'
import { KubeError } from '../../src/ports/index.ts'
import { readImages } from '../../tools/image/dockerfile.ts'

export type DaemonName = 'controller' | 'speaker'

/** Fields of the Pod for `valueFrom`. */
export interface PodFacts {
  readonly name: string
  readonly nodeName: string
  readonly address: string
}

export interface ContainerSpec {
  /** The entry point of the image and the arguments of the manifest. */
  readonly argv: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly user: number
  readonly group: number
  /** The allowed capabilities, such as `CAP_NET_RAW`. */
  readonly capabilities: readonly string[]
  readonly volumes: readonly Volume[]
  /** The URLs of the probes. */
  readonly probes: { readonly liveness: string; readonly readiness: string }
  /** Time between SIGTERM and SIGKILL. */
  readonly graceMs: number
}

export interface Volume {
  readonly path: string
  readonly files: Readonly<Record<string, Uint8Array>>
}

interface Probe {
  readonly httpGet: { readonly path: string; readonly port: number; readonly host?: string }
}

export interface PodSpec {
  readonly serviceAccountName: string
  readonly hostNetwork?: boolean
  readonly terminationGracePeriodSeconds?: number
  readonly securityContext?: { readonly runAsUser?: number; readonly fsGroup?: number }
  readonly containers: readonly {
    readonly image: string
    readonly command?: readonly string[]
    readonly args: readonly string[]
    readonly env: readonly { name: string; value?: string; valueFrom?: { fieldRef: { fieldPath: string } } }[]
    readonly securityContext: {
      readonly allowPrivilegeEscalation: false
      readonly readOnlyRootFilesystem: true
      readonly capabilities: { readonly drop: readonly string[]; readonly add?: readonly string[] }
    }
    readonly livenessProbe: Probe
    readonly readinessProbe: Probe
    readonly volumeMounts?: readonly { readonly name: string; readonly mountPath: string }[]
  }[]
  readonly volumes?: readonly VolumeSource[]
}

interface VolumeSource {
  readonly name: string
  readonly secret?: { readonly secretName: string }
  readonly configMap?: { readonly name: string; readonly optional?: boolean }
}

const NAMESPACE = 'metallb-system'

/** Rejects with NOT_FOUND while a Secret or ConfigMap that the Pod mounts does not exist. */
export async function containerSpec(pod: PodSpec, facts: PodFacts, lab: Lab): Promise<ContainerSpec> {
  const { securityContext = {}, containers, volumes = [], terminationGracePeriodSeconds = 30 } = pod
  const {
    image,
    command,
    args,
    env,
    securityContext: rights,
    volumeMounts = [],
    livenessProbe,
    readinessProbe,
  } = containers[0]!
  if (!rights.readOnlyRootFilesystem || rights.allowPrivilegeEscalation || !/^all$/i.test(rights.capabilities.drop[0]!))
    throw new Error(`the Pod ${facts.name} asks for more rights than containers of these tests have`)
  const mounts = volumeMounts.map(async ({ name, mountPath }): Promise<Volume> => {
    const volume = volumes.find(candidate => candidate.name === name)!
    return { path: mountPath, files: await filesOf(volume, lab) }
  })
  const values = env.map(({ name, value, valueFrom }) => [name, value ?? fieldOf(valueFrom!.fieldRef.fieldPath, facts)])
  const { Entrypoint = [], Env = [], User = 0 } = readImages().get(basename(image).split(':')[0]!)!
  const user = securityContext.runAsUser ?? Number(User)
  return {
    argv: [...(command ?? Entrypoint), ...args],
    env: Object.fromEntries([...Env.map(variable => variable.split('=')), ...values]),
    ...{ user, group: securityContext.fsGroup ?? user },
    capabilities: (rights.capabilities.add ?? []).map(name => `CAP_${name}`),
    volumes: await Promise.all(mounts),
    probes: { liveness: urlOf(livenessProbe, facts), readiness: urlOf(readinessProbe, facts) },
    graceMs: terminationGracePeriodSeconds * 1000,
  }
}

function urlOf({ httpGet: { path, port, host } }: Probe, { address }: PodFacts): string {
  return `http://${host ?? address}:${port}${path}`
}

/** The Pod of a daemon in deploy/manifests. */
export function podSpecOf(daemon: DaemonName): PodSpec {
  const documents = parseAllDocuments(readFileSync(`deploy/manifests/${daemon}.yaml`, 'utf8')).map(d => d.toJS())
  return documents.find(({ spec }) => spec?.template !== undefined).spec.template.spec
}

function fieldOf(path: string, { name, nodeName, address }: PodFacts): string {
  const fields: Readonly<Record<string, string>> = {
    ...{ 'metadata.name': name, 'metadata.namespace': NAMESPACE, 'spec.nodeName': nodeName },
    ...{ 'status.hostIP': address, 'status.podIP': address },
  }
  return fields[path]!
}

async function filesOf({ secret, configMap }: VolumeSource, { kube }: Lab): Promise<Volume['files']> {
  const namespace = NAMESPACE
  if (secret !== undefined) {
    const { data = {} } = await kube.get(secrets, { namespace, name: secret.secretName })
    return Object.fromEntries(Object.entries(data).map(([name, text]) => [name, Buffer.from(text, 'base64')]))
  }
  try {
    const { data = {} } = await kube.get(configMaps, { namespace, name: configMap!.name })
    return Object.fromEntries(Object.entries(data).map(([name, text]) => [name, Buffer.from(text)]))
  } catch (error) {
    if (configMap!.optional && error instanceof KubeError && error.code === 'NOT_FOUND') return {}
    throw error
  }
}

/** The service account volume of a Pod, and the environment variables with the address of the API server. */
export async function serviceAccount(name: string, lab: Lab): Promise<{ env: Record<string, string>; volume: Volume }> {
  const path = `/api/v1/namespaces/${NAMESPACE}/serviceaccounts/${name}/token`
  const issued = await must(['kubectl', `--kubeconfig=${lab.kubeconfig}`, 'create', '--raw', path, '-f', '-'], {
    input: '{}',
  })
  const document = parseAllDocuments(readFileSync(join(lab.dir, 'controller.kubeconfig'), 'utf8'))[0]!.toJS()
  const { server, 'certificate-authority-data': authority } = document.clusters[0].cluster
  const { hostname, port } = new URL(server)
  const files = {
    token: Buffer.from(JSON.parse(issued).status.token),
    'ca.crt': Buffer.from(authority, 'base64'),
    namespace: Buffer.from(NAMESPACE),
  }
  return {
    env: { KUBERNETES_SERVICE_HOST: hostname, KUBERNETES_SERVICE_PORT: port },
    volume: { path: '/var/run/secrets/kubernetes.io/serviceaccount', files },
  }
}
