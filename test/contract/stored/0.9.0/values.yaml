acceptLoss: ""
addresses:
- 192.168.10.240-192.168.10.245
allowDowngrade: false
avoidDeadNodes:
  port: 7949
configuration:
  bfdProfiles: {}
  bgpAdvertisements: {}
  bgpPeers: {}
  communities: {}
  ipAddressPools: {}
  l2Advertisements: {}
controller:
  affinity: {}
  enabled: true
  extraContainers: []
  flags: {}
  image:
    repository: registry.example.com/lb/controller
  labels: {}
  livenessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    port: 17472
    successThreshold: 1
    timeoutSeconds: 10
  logLevel: info
  nodeSelector: {}
  podAnnotations: {}
  priorityClassName: ""
  readinessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 5
  resources: {}
  revisionHistoryLimit: 10
  runtimeClassName: ""
  securityContext:
    fsGroup: 65534
    runAsNonRoot: true
    runAsUser: 65534
  serviceAccount:
    annotations: {}
    create: true
    name: ""
  strategy:
    type: RollingUpdate
  terminationGracePeriodSeconds: 15
  tolerations: []
  webhookMode: enabled
crds:
  enabled: true
  global:
    imageRegistry: ""
  keep: true
  validationFailurePolicy: Fail
fastEndpointRemoval: {}
frr-k8s:
  prometheus:
    serviceMonitor:
      enabled: false
frrk8s:
  enabled: false
  external: false
  namespace: ""
  secretPassthrough: false
  standby: false
fullnameOverride: ""
global:
  imageRegistry: ""
highAvailability: true
imagePullSecrets: []
keepConnections:
  port: 7948
loadBalancerClass: ""
nameOverride: ""
networkpolicies:
  apiPort: 6443
  defaultDeny: false
  enabled: false
ping:
  enabled: false
prometheus:
  dashboards:
    annotations: {}
    enabled: false
    labels:
      grafana_dashboard: "1"
    namespace: ""
  metricsPort: 9120
  namespace: ""
  podMonitor:
    additionalLabels: {}
    annotations: {}
    enabled: false
    jobLabel: app.kubernetes.io/name
    metricRelabelings: []
    relabelings: []
    tlsConfig:
      insecureSkipVerify: true
  prometheusRule:
    additionalLabels: {}
    addressPoolExhausted:
      enabled: true
      excludePools: ""
      labels:
        severity: critical
    addressPoolUsage:
      enabled: true
      excludePools: ""
      thresholds:
      - labels:
          severity: warning
        percent: 75
      - labels:
          severity: warning
        percent: 85
      - labels:
          severity: critical
        percent: 95
    annotations: {}
    bfdSessionDown:
      enabled: true
      labels:
        severity: warning
    bgpNoSessions:
      enabled: true
      labels:
        severity: warning
    bgpSessionDown:
      enabled: true
      labels:
        severity: critical
    bgpSessionFlapping:
      enabled: true
      labels:
        severity: warning
    configNotLoaded:
      enabled: true
      labels:
        severity: warning
    controllerDown:
      enabled: true
      labels:
        severity: critical
    enabled: false
    extraAlerts: []
    hostAddressAssigned:
      enabled: true
      labels:
        severity: warning
    layer2AddressConflict:
      enabled: true
      labels:
        severity: critical
    layer2MultipleOwners:
      enabled: true
      labels:
        severity: critical
    layer2OwnerFlapping:
      enabled: true
      labels:
        severity: warning
    layer2OwnerOffNetwork:
      enabled: true
      labels:
        severity: warning
    nodeAgentProblem:
      enabled: true
      labels:
        severity: warning
    nodeCheckBlocked:
      enabled: true
      labels:
        severity: warning
    nodeNotForwarding:
      enabled: true
      labels:
        severity: warning
    serviceNotAnnounced:
      enabled: true
      labels:
        severity: critical
    servicePending:
      enabled: true
      labels:
        severity: warning
    speakerDown:
      enabled: true
      labels:
        severity: warning
    speakersPartitioned:
      enabled: true
      labels:
        severity: warning
    staleConfig:
      enabled: true
      labels:
        severity: warning
    webhookCertificateExpiring:
      enabled: true
      labels:
        severity: warning
  rbacPrometheus: true
  scrapeAnnotations: false
  serviceAccount: ""
  serviceMonitor:
    controller:
      additionalLabels: {}
      annotations: {}
      tlsConfig:
        insecureSkipVerify: true
    enabled: false
    jobLabel: app.kubernetes.io/name
    metricRelabelings: []
    relabelings: []
    speaker:
      additionalLabels: {}
      annotations: {}
      tlsConfig:
        insecureSkipVerify: true
rbac:
  create: true
returnPath:
  enabled: false
  firstTable: 7900
  markMask: "0x7c"
  metricsPort: 9122
  probePort: 17474
  resources: {}
  rulePriority: 90
speaker:
  affinity: {}
  capabilities:
  - NET_RAW
  enabled: true
  excludeInterfaces:
    enabled: true
  extraContainers: []
  flags: {}
  frr:
    dockerStartPath: /usr/lib/frr/docker-start
    enabled: false
    image:
      repository: quay.io/frrouting/frr
      tag: 10.5.3
    metricsPort: 9121
    resources: {}
    securityContext:
      allowPrivilegeEscalation: false
      capabilities:
        add:
        - NET_ADMIN
        - NET_RAW
        - SYS_ADMIN
        - NET_BIND_SERVICE
      readOnlyRootFilesystem: true
    tiniPath: /sbin/tini
  frrMetrics:
    resources: {}
  gratuitousARPInterval: 0
  ignoreExcludeLB: false
  image:
    repository: registry.example.com/lb/speaker
  initContainers:
    cpFrrFiles:
      resources: {}
    cpMetrics:
      resources: {}
    cpReloader:
      resources: {}
  labels: {}
  livenessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    port: 17472
    successThreshold: 1
    timeoutSeconds: 10
  logLevel: debug
  memberlist:
    enabled: true
    mlBindAddrOverride: ""
    mlBindPort: 7946
    mlSecretKeyPath: /etc/ml_secret_key
  nodeSelector: {}
  podAnnotations: {}
  priorityClassName: ""
  readinessProbe:
    enabled: true
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 5
  reloader:
    resources: {}
  resources: {}
  revisionHistoryLimit: 10
  runtimeClassName: ""
  securityContext: {}
  serviceAccount:
    annotations: {}
    create: true
    name: ""
  startupProbe:
    enabled: true
    failureThreshold: 30
    periodSeconds: 5
  terminationGracePeriodSeconds: 5
  tolerateMaster: true
  tolerations: []
  updateStrategy:
    type: RollingUpdate
  wanConfig: false
tls:
  cipherSuites: ""
  controllerMetricsTLSSecret: ""
  curvePreferences: ""
  minVersion: ""
  speakerMetricsTLSSecret: ""
