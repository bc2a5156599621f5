# The values of frr-k8s' own chart, with the same names and meaning.

imagePullSecrets: []
nameOverride: ''
fullnameOverride: ''

tls:
  cipherSuites: ''
  curvePreferences: ''
  minVersion: ''
  metricsTLSSecret: ''

rbac:
  create: true

prometheus:
  scrapeAnnotations: false
  secureMetricsPort: 9140
  rbacPrometheus: false
  serviceAccount: ''
  namespace: ''
  serviceMonitor:
    enabled: false
    additionalLabels: {}
    annotations: {}
    tlsConfig:
      insecureSkipVerify: true
    jobLabel: app.kubernetes.io/name
    interval:
    metricRelabelings: []
    relabelings: []

frrk8s:
  logLevel: info # all, debug, info, warn, error or none
  tolerateMaster: true
  image:
    registry:
    repository: quay.io/metallb/frr-k8s
    tag: # the appVersion of the chart
    pullPolicy:
  updateStrategy:
    type: RollingUpdate
  serviceAccount:
    create: true
    name: ''
    annotations: {}
  resources: {}
  initContainers:
    cpFrrFiles:
      resources: {}
    cpReloader:
      resources: {}
    cpMetrics:
      resources: {}
    cpFrrStatus:
      resources: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ''
  runtimeClassName: ''
  affinity: {}
  podAnnotations: {}
  labels:
    app: frr-k8s
  webhookPort: 19443
  livenessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 1
  readinessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 1
  startupProbe:
    enabled: true
    failureThreshold: 30
    periodSeconds: 5
  alwaysBlock: '' # CIDRs that are never accepted, comma-separated
  bgpDebounceTimeout: # milliseconds between reloads of FRR. Default: 3000
  disableCertRotation: false
  restartOnRotatorSecretRefresh: false
  frr:
    image:
      registry:
      repository: quay.io/frrouting/frr
      tag: 10.6.2
      pullPolicy:
    resources: {}
    secureMetricsPort: 9141
    tiniPath: /sbin/tini # for an image that has these two elsewhere
    dockerStartPath: /usr/lib/frr/docker-start
    securityContext: # of the container frr
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        add: [NET_ADMIN, NET_RAW, SYS_ADMIN, NET_BIND_SERVICE]
    acceptIncomingBGPConnections: false
  reloader:
    resources: {}
  frrMetrics:
    resources: {}
  frrStatus:
    pollInterval: 2m
    resources: {}

crds:
  enabled: true
  validationFailurePolicy: Fail
