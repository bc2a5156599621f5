# The values of upstream's chart, with the same names and meaning, and a few more. Where the defaults differ, a comment says so.

global:
  # The registry of all images, such as a mirror. It overrides each image.registry. Not in upstream's chart.
  imageRegistry: ''

imagePullSecrets: []
nameOverride: ''
fullnameOverride: ''

# The recommended options: keepConnections, avoidDeadNodes, fastEndpointRemoval with backends, and the controller's flag no-fail-back.
# Their own values override it. See docs/guide/high-availability.md. Not in upstream's chart.
highAvailability: false

# Ranges such as 192.168.1.240-192.168.1.250, for an IPAddressPool and an L2Advertisement with the name default. Not in upstream's chart.
addresses: []

# Further objects by their names, each with spec, and optionally labels and annotations. See docs/guide/helm-configuration.md.
# Not in upstream's chart.
configuration:
  ipAddressPools: {}
  l2Advertisements: {}
  bgpAdvertisements: {}
  bgpPeers: {}
  bfdProfiles: {}
  communities: {}

# A change of these objects is refused if a Service would lose its address or its last announcement. The code from that refusal
# permits that one change. Not in upstream's chart.
acceptLoss: ''

# Handle only Services with this spec.loadBalancerClass. Empty: only Services without one.
loadBalancerClass: ''

# Replace a newer release even if that downgrades frr-k8s or drops fields of stored objects. Not in upstream's chart.
allowDowngrade: false

rbac:
  create: true

# For the metrics and the webhooks.
tls:
  cipherSuites: '' # comma-separated, for TLS 1.2
  curvePreferences: '' # comma-separated numbers of curves
  minVersion: '' # VersionTLS12 or VersionTLS13. Empty: 1.3
  # Secrets with tls.crt and tls.key for the metrics. Empty: a certificate that the program signs itself
  controllerMetricsTLSSecret: ''
  speakerMetricsTLSSecret: ''

prometheus:
  # Annotations prometheus.io/scrape, port and scheme on the pods.
  scrapeAnnotations: false
  metricsPort: 9120

  # Lets the Prometheus of this service account find and read the metrics. Both are required with a monitor.
  rbacPrometheus: true
  serviceAccount: ''
  namespace: ''

  # For the Prometheus Operator: PodMonitors or ServiceMonitors, not both.
  podMonitor:
    enabled: false
    additionalLabels: {}
    annotations: {}
    jobLabel: app.kubernetes.io/name
    interval: # such as 30s
    metricRelabelings: []
    relabelings: []
    tlsConfig:
      insecureSkipVerify: true
  serviceMonitor:
    enabled: false
    speaker:
      additionalLabels: {}
      annotations: {}
      tlsConfig:
        insecureSkipVerify: true
    controller:
      additionalLabels: {}
      annotations: {}
      tlsConfig:
        insecureSkipVerify: true
    jobLabel: app.kubernetes.io/name
    interval:
    metricRelabelings: []
    relabelings: []

  # Alerts: see docs/guide/monitoring.md.
  prometheusRule:
    enabled: false
    additionalLabels: {}
    annotations: {}
    staleConfig:
      enabled: true
      labels:
        severity: warning
    configNotLoaded:
      enabled: true
      labels:
        severity: warning
    addressPoolExhausted:
      enabled: true
      labels:
        severity: critical
      excludePools: '' # a regular expression
    addressPoolUsage:
      enabled: true
      thresholds:
        - percent: 75
          labels:
            severity: warning
        - percent: 85
          labels:
            severity: warning
        - percent: 95
          labels:
            severity: critical
      excludePools: ''
    bgpSessionDown:
      enabled: true
      labels:
        severity: critical
    servicePending: { enabled: true, labels: { severity: warning } }
    hostAddressAssigned: { enabled: true, labels: { severity: warning } }
    serviceNotAnnounced: { enabled: true, labels: { severity: critical } }
    layer2MultipleOwners: { enabled: true, labels: { severity: critical } }
    layer2OwnerOffNetwork: { enabled: true, labels: { severity: warning } }
    layer2OwnerFlapping: { enabled: true, labels: { severity: warning } }
    layer2AddressConflict: { enabled: true, labels: { severity: critical } }
    bgpNoSessions: { enabled: true, labels: { severity: warning } }
    bgpSessionFlapping: { enabled: true, labels: { severity: warning } }
    bfdSessionDown: { enabled: true, labels: { severity: warning } }
    controllerDown: { enabled: true, labels: { severity: critical } }
    speakerDown: { enabled: true, labels: { severity: warning } }
    nodeNotForwarding: { enabled: true, labels: { severity: warning } }
    nodeAgentProblem: { enabled: true, labels: { severity: warning } }
    nodeCheckBlocked: { enabled: true, labels: { severity: warning } }
    speakersPartitioned: { enabled: true, labels: { severity: warning } }
    webhookCertificateExpiring: { enabled: true, labels: { severity: warning } }
    extraAlerts: []

  # A ConfigMap with the dashboards, for Grafana's dashboard sidecar.
  dashboards:
    enabled: false
    namespace: '' # default: that of the release
    labels:
      grafana_dashboard: '1'
    annotations: {}

controller:
  enabled: true
  # Empty: 2, so that another one takes over when a node fails. With upstream's image or without rbac.create it is 1, because
  # two controllers need this project's leader election and permissions for Leases. Not in upstream's chart.
  replicas:
  logLevel: info # all, debug, info, warn, error or none
  command: # instead of the entry point of the image
  # enabled, disabled or onlywebhook. Disabled: nobody validates MetalLB's objects when they are written.
  webhookMode: enabled
  # Flags of the controller that have no value of their own here, such as keep-until-replaced: true. Not in upstream's chart.
  flags: {}
  image:
    registry: # replaces the host of the repository, or is put before one that has none. Not in upstream's chart
    repository: metallb-ts/controller
    tag: # the appVersion of the chart
    pullPolicy:
  revisionHistoryLimit: 10
  strategy:
    type: RollingUpdate
  # Upstream's chart has 0. The controller answers webhooks for 5 s more, while the cluster learns that it ends.
  terminationGracePeriodSeconds: 15
  serviceAccount:
    create: true
    name: ''
    annotations: {}
  securityContext:
    runAsNonRoot: true
    runAsUser: 65534
    fsGroup: 65534
  resources: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ''
  runtimeClassName: ''
  affinity: {}
  podAnnotations: {}
  labels: {}
  livenessProbe:
    enabled: true
    port: 17472 # the controller listens there
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 10 # a restart does not help on a node that is short of CPU time
  readinessProbe:
    enabled: true
    port: # that of livenessProbe
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 5
  extraContainers: []

speaker:
  enabled: true
  logLevel: info
  command:
  # Flags of the speaker that have no value of their own here, such as hold-down: 60s. Not in upstream's chart.
  flags: {}
  # Run on nodes of the control plane too.
  tolerateMaster: true
  # Speakers notice a failed node by it. Without it they must run on every node.
  memberlist:
    enabled: true
    mlBindPort: 7946
    mlBindAddrOverride: '' # instead of the address of the pod
    mlSecretKeyPath: /etc/ml_secret_key
  secretName: # of the Secret for memberlist, which the controller creates. Default: the full name and -memberlist
  wanConfig: false # timing of memberlist for wide-area networks
  # Never answer ARP and NDP on interfaces of containers.
  excludeInterfaces:
    enabled: true
  # Announce from nodes labelled node.kubernetes.io/exclude-from-external-load-balancers too.
  ignoreExcludeLB: false
  gratuitousARPInterval: 0 # seconds between repeated gratuitous ARP and NDP announcements. 0: they are not repeated
  bgpDebounceTimeout: # FRR mode: milliseconds between reloads. Default: 3000
  image:
    registry:
    repository: metallb-ts/speaker
    tag:
    pullPolicy:
  revisionHistoryLimit: 10
  updateStrategy:
    type: RollingUpdate
  # Upstream's chart has 0. The speaker tells others that it ends, so that they take over at once.
  terminationGracePeriodSeconds: 5
  serviceAccount:
    create: true
    name: ''
    annotations: {}
  securityContext: {}
  # Of the container. SYS_NICE helps on a busy node, NET_BIND_SERVICE to listen on port 179. Not in upstream's chart.
  capabilities: [NET_RAW]
  # A CPU request of 100m and a PriorityClass, unless resources and priorityClassName have your own: true or false. Empty: where Helm
  # sees no quota and no full node that would block them. Not in upstream's chart.
  prioritize:
  resources: {}
  nodeSelector: {}
  tolerations: []
  priorityClassName: ''
  runtimeClassName: ''
  affinity: {}
  podAnnotations: {}
  labels: {}
  livenessProbe:
    enabled: true
    port: 17472
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 10 # a restart does not help on a node that is short of CPU time
  readinessProbe:
    enabled: true
    port:
    failureThreshold: 3
    initialDelaySeconds: 10
    periodSeconds: 10
    successThreshold: 1
    timeoutSeconds: 5
  # Of the containers speaker and frr. That of the speaker has the port and the timeout of livenessProbe.
  startupProbe:
    enabled: true
    failureThreshold: 30
    periodSeconds: 5
  # FRR mode: an FRR in each speaker's pod runs BGP. Needs frrk8s.enabled: false.
  frr:
    enabled: false
    image:
      registry:
      repository: quay.io/frrouting/frr
      tag: 10.5.3
      pullPolicy:
    metricsPort: 9121
    tiniPath: /sbin/tini # for an image that has these two elsewhere
    dockerStartPath: /usr/lib/frr/docker-start
    securityContext: # of the container frr
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities:
        add: [NET_ADMIN, NET_RAW, SYS_ADMIN, NET_BIND_SERVICE]
    resources: {}
  reloader:
    resources: {}
  frrMetrics:
    resources: {}
  initContainers:
    cpFrrFiles:
      resources: {}
    cpReloader:
      resources: {}
    cpMetrics:
      resources: {}
  extraContainers: []

# Replies leave by the router that the request came from. A DaemonSet with NET_ADMIN, which takes image, log level and nodes from
# the speaker. Not in upstream's chart.
returnPath:
  enabled: false
  markMask: '0x7c' # bits of the packet and conntrack marks that nothing else uses
  firstTable: 7900
  rulePriority: 90
  metricsPort: 9122
  probePort: 17474
  resources: {}

# Open TCP connections survive when their address moves: a node passes their packets to the node that has them. It runs in the
# DaemonSet of returnPath, with its ports and resources, also while that is not enabled. Not in upstream's chart.
keepConnections:
  enabled: # true or false. Empty: as highAvailability
  port: 7948 # UDP, between the nodes of a link

# A node sends no new connection for a load balancer address to the Pods of a dead node. It runs in the same DaemonSet. Not in upstream's chart.
avoidDeadNodes:
  enabled: # true or false. Empty: as highAvailability
  port: 7949 # UDP, on the loopback interface

# Load balancer addresses answer ping, and their unused ports are refused. It runs in the same DaemonSet. Not in upstream's chart.
ping:
  enabled: false

# The controller marks the Pods behind load balancers as not ready as soon as the speakers find their node dead. It gets permission
# to read all Pods and to patch their status. With highAvailability it first waits 4 s for the node to return, which
# controller.flags.endpoint-removal-delay changes. Not in upstream's chart.
fastEndpointRemoval:
  enabled: # true or false. Empty: as highAvailability
  # If enabled, it also covers the back ends of Ingresses, HTTPRoutes and GRPCRoutes, and updates EndpointSlices directly.
  # The controller gets permission to read those routes and to patch all EndpointSlices.
  backends: # true or false. Empty: as highAvailability

crds:
  enabled: true
  # What the API server does with MetalLB's objects while no controller answers: Fail or Ignore.
  validationFailurePolicy: Fail
  # Keep the definitions, and with them all pools, peers and advertisements, when the release is removed. Not in upstream's chart.
  keep: false

# frr-k8s runs BGP. With enabled: false the speakers do.
frrk8s:
  enabled: true # install it with MetalLB
  standby: false # the speakers do not use it: the first step of a change to another BGP mode
  external: false # it runs already, in this namespace
  namespace: ''
  secretPassthrough: false # the passwords of peers are in Secrets of that namespace

# Values of the chart of frr-k8s.
frr-k8s:
  prometheus:
    serviceMonitor:
      enabled: false

networkpolicies:
  enabled: false
  defaultDeny: false # for every other pod of the namespace
  apiPort: 6443 # of the API server
