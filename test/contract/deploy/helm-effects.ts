/**
 * Expected effects of chart values. Each has a new value, a line that it adds to the objects, and other values that it
 * needs. A line that begins with `-` is removed instead.
 */
import type { Values } from '../../framework/deploy/helm.ts'

export type Effect = readonly [value: unknown, line: string, given?: Values]
export type Effects = Readonly<Record<string, Effect>>

export const RESOURCES = { limits: { memory: '77Mi' } }
const TOLERATIONS = [{ key: 'dedicated', operator: 'Exists' }]
const RELABELINGS = [{ action: 'keep', regex: 'some' }]

export const under = (prefix: string, effects: Effects): Effects =>
  Object.fromEntries(Object.entries(effects).map(([path, effect]) => [`${prefix}.${path}`, effect]))

/** Effects of numbers that have the same name in the values and in the object. */
export const numbers = (line: string, names: readonly string[], given?: Values): Effects =>
  Object.fromEntries(names.map(name => [name, [77, `${line}.${name}: 77`, given]]))

const TIMING = ['failureThreshold', 'initialDelaySeconds', 'periodSeconds', 'successThreshold', 'timeoutSeconds']

/** The values of a ServiceMonitor or PodMonitor. */
export const monitor = (object: string, given: Values): Effects => ({
  jobLabel: ['app', `${object} spec.jobLabel: app`, given],
  interval: [30, 'interval: 30s', given],
  metricRelabelings: [RELABELINGS, 'metricRelabelings[].regex: some', given],
  relabelings: [RELABELINGS, 'relabelings[].regex: some', given],
})

export const target = (object: string, given: Values): Effects => ({
  additionalLabels: [{ a: 'b' }, `${object} metadata.labels.a: b`, given],
  annotations: [{ a: 'b' }, `${object} metadata.annotations.a: b`, given],
  'tlsConfig.insecureSkipVerify': [false, 'tlsConfig.insecureSkipVerify: false', given],
})

/** How the container of FRR starts, beside a speaker or in frr-k8s. */
export const frrStart = (container: string, given?: Values): Effects => ({
  tiniPath: ['/bin/tini', `${container}.command[]: /bin/tini`, given],
  dockerStartPath: ['/start', `${container}.command[]: /start`, given],
  ...under('securityContext', {
    allowPrivilegeEscalation: [true, `${container}.securityContext.allowPrivilegeEscalation: true`, given],
    readOnlyRootFilesystem: [false, `${container}.securityContext.readOnlyRootFilesystem: false`, given],
    'capabilities.add': [['CHOWN'], `${container}.securityContext.capabilities.add[]: CHOWN`, given],
  }),
})

/** The common values of controller, speaker and frr-k8s. `program` is the name of the container. */
export const workload = (object: string, program: string): Effects => ({
  logLevel: ['warn', `${object} spec.template.spec.containers[${program}].args[]: --log-level=warn`],
  'image.registry': ['mirror.test', `${object} spec.template.spec.containers[${program}].image: mirror.test/metallb`],
  'image.repository': ['mirror/some', `${object} spec.template.spec.containers[${program}].image: mirror/some:`],
  'image.tag': ['v9', `${object} spec.template.spec.containers[${program}].image: `],
  'image.pullPolicy': ['Never', `${object} spec.template.spec.containers[${program}].imagePullPolicy: Never`],
  resources: [RESOURCES, `${object} spec.template.spec.containers[${program}].resources.limits.memory: 77Mi`],
  'serviceAccount.create': [false, `${object} spec.template.spec.serviceAccountName: default`],
  'serviceAccount.name': ['other', `${object} spec.template.spec.serviceAccountName: other`],
  'serviceAccount.annotations': [{ a: 'b' }, 'metadata.annotations.a: b'],
  nodeSelector: [{ zone: 1 }, `${object} spec.template.spec.nodeSelector.zone: 1`],
  tolerations: [TOLERATIONS, `${object} spec.template.spec.tolerations[].key: dedicated`],
  priorityClassName: ['high', `${object} spec.template.spec.priorityClassName: high`],
  runtimeClassName: ['kata', `${object} spec.template.spec.runtimeClassName: kata`],
  affinity: [{ podAffinity: { a: 'b' } }, `${object} spec.template.spec.affinity.podAffinity.a: b`],
  podAnnotations: [{ a: 'b' }, `${object} spec.template.metadata.annotations.a: b`],
  labels: [{ a: 1 }, `${object} spec.template.metadata.labels.a: 1`],
  ...Object.assign(
    {},
    ...['livenessProbe', 'readinessProbe'].map(probe => {
      const line = `${object} spec.template.spec.containers[${program}].${probe}`
      const enabled: Effect = [false, `-${line}.periodSeconds: 10`]
      return under(probe, { enabled, ...numbers(line, TIMING) })
    }),
  ),
})
