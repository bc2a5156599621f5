/** The effects of all values of the frr-k8s chart. They are below `frr-k8s` in the values of MetalLB. */
import {
  type Effect,
  type Effects,
  frrStart,
  monitor,
  numbers,
  RESOURCES,
  target,
  under,
  workload,
} from './helm-effects.ts'

const DAEMON = 'DaemonSet metallb-frr-k8s'
const CLEANER = 'Deployment metallb-frr-k8s-statuscleaner'
const pod = `${DAEMON} spec.template.spec`
const cleaner = `${CLEANER} spec.template.spec.containers[frr-k8s-statuscleaner]`
const MONITOR = 'ServiceMonitor metallb-frr-k8s-frr-k8s-monitor'
const MONITORED = {
  'frr-k8s': { prometheus: { serviceAccount: 'a', namespace: 'b', serviceMonitor: { enabled: true } } },
}
const ALLOWED = { 'frr-k8s': { prometheus: { ...MONITORED['frr-k8s'].prometheus, rbacPrometheus: true } } }

const resources = (container: string): Effect => [RESOURCES, `${pod}.${container}.resources.limits.memory: 77Mi`]

export const FRR_K8S_VALUES: Effects = under('frr-k8s', {
  imagePullSecrets: [[{ name: 'key' }], `${pod}.imagePullSecrets[key].name: key`],
  nameOverride: ['other', 'DaemonSet metallb-other kind: '],
  fullnameOverride: ['other', 'DaemonSet other kind: '],
  'tls.cipherSuites': ['TLS_A', `${cleaner}.args[]: --tls-cipher-suites=TLS_A`],
  'tls.curvePreferences': ['29', `${pod}.containers[controller].args[]: --tls-curve-preferences=29`],
  'tls.minVersion': ['VersionTLS12', `${pod}.containers[frr-metrics].args[]: --tls-min-version=VersionTLS12`],
  'tls.metricsTLSSecret': ['own', `${pod}.volumes[metrics-certs].secret.secretName: own`],
  'rbac.create': [false, '-ClusterRole metallb-frr-k8s-controller kind: '],
  ...under('prometheus', {
    scrapeAnnotations: [true, `${DAEMON} spec.template.metadata.annotations.prometheus.io/scheme: https`],
    secureMetricsPort: [9999, `${pod}.containers[controller].args[]: --metrics-bind-address=0.0.0.0:9999`],
    rbacPrometheus: [true, 'Role metallb-frr-k8s-prometheus kind: ', MONITORED],
    serviceAccount: ['other', 'RoleBinding metallb-frr-k8s-prometheus subjects[other].name: other', ALLOWED],
    namespace: ['other', 'RoleBinding metallb-frr-k8s-prometheus subjects[a].namespace: other', ALLOWED],
    'serviceMonitor.enabled': [true, `${MONITOR} kind: `],
    ...under('serviceMonitor', monitor(MONITOR, MONITORED)),
    ...under('serviceMonitor', target(MONITOR, MONITORED)),
  }),
  ...under('frrk8s', {
    ...workload(DAEMON, 'controller'),
    tolerateMaster: [false, `-${pod}.tolerations[].key: node-role.kubernetes.io/master`],
    'updateStrategy.type': ['OnDelete', `${DAEMON} spec.updateStrategy.type: OnDelete`],
    'labels.app': ['other', `${DAEMON} spec.template.metadata.labels.app: other`],
    webhookPort: [9999, `${cleaner}.args[]: --webhook-port=9999`],
    'startupProbe.enabled': [false, `-${pod}.containers[frr].startupProbe.periodSeconds: 5`],
    ...under('startupProbe', numbers(`${pod}.containers[frr].startupProbe`, ['failureThreshold', 'periodSeconds'])),
    alwaysBlock: ['192.0.2.0/24', `${pod}.containers[controller].args[]: --always-block=192.0.2.0/24`],
    bgpDebounceTimeout: [500, `${pod}.containers[controller].args[]: --bgp-debounce-timeout=500`],
    disableCertRotation: [true, `${cleaner}.args[]: --disable-cert-rotation=true`],
    restartOnRotatorSecretRefresh: [true, `${cleaner}.args[]: --restart-on-rotator-secret-refresh=true`],
    ...under('frr', frrStart(`${pod}.containers[frr]`)),
    'frr.image.registry': ['mirror.test', `${pod}.containers[frr].image: mirror.test/frrouting/frr:`],
    'frr.image.repository': ['mirror/frr', `${pod}.containers[frr].image: mirror/frr:10.6.2`],
    'frr.image.tag': ['9', `${pod}.containers[frr-status].image: quay.io/frrouting/frr:9`],
    'frr.image.pullPolicy': ['Never', `${pod}.containers[reloader].imagePullPolicy: Never`],
    'frr.secureMetricsPort': [9999, `${pod}.containers[frr-metrics].args[]: --metrics-port=9999`],
    'frr.acceptIncomingBGPConnections': [true, 'bgpd_options="   -A 127.0.0.1 --limit-fds'],
    'frr.resources': resources('containers[frr]'),
    'reloader.resources': resources('containers[reloader]'),
    'frrMetrics.resources': resources('containers[frr-metrics]'),
    'frrStatus.resources': resources('containers[frr-status]'),
    'frrStatus.pollInterval': ['7m', `${pod}.containers[frr-status].args[]: --poll-interval=7m`],
    'initContainers.cpFrrFiles.resources': resources('initContainers[cp-frr-files]'),
    'initContainers.cpReloader.resources': resources('initContainers[cp-reloader]'),
    'initContainers.cpMetrics.resources': resources('initContainers[cp-metrics]'),
    'initContainers.cpFrrStatus.resources': resources('initContainers[cp-frr-status]'),
  }),
  'crds.enabled': [true, 'CustomResourceDefinition frrconfigurations.frrk8s.metallb.io kind: '],
  'crds.validationFailurePolicy': ['Ignore', 'webhooks[frrconfigurationsvalidationwebhook.metallb.io].failurePolicy'],
})
