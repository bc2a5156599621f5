# Another MetalLB that serves the Service, with only the fields that a plan reads.
parts: [node, service]
objects:
  - { kind: Namespace, metadata: { name: metallb-system } }
  - { kind: ServiceAccount, metadata: { name: controller, namespace: metallb-system } }
  - { kind: ServiceAccount, metadata: { name: speaker, namespace: metallb-system } }
  - apiVersion: metallb.io/v1beta1
    kind: IPAddressPool
    metadata: { name: lan, namespace: metallb-system }
    spec: { addresses: [192.0.2.200/29] }
  - { apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: { name: lan, namespace: metallb-system } }
  - kind: Deployment
    metadata: { name: controller, namespace: metallb-system, labels: &controller { app: metallb, component: controller } }
    spec:
      replicas: 1
      selector: { matchLabels: *controller }
      template:
        metadata: { labels: *controller }
        spec:
          containers:
            - name: controller
              image: quay.io/metallb/controller:v0.15.2
              args: [--port=7472]
              env: [{ name: METALLB_ML_SECRET_NAME, value: memberlist }]
  - kind: DaemonSet
    metadata: { name: speaker, namespace: metallb-system, labels: &speaker { app: metallb, component: speaker } }
    spec:
      selector: { matchLabels: *speaker }
      template:
        metadata: { labels: *speaker }
        spec:
          hostNetwork: true
          nodeSelector: { kubernetes.io/os: linux }
          tolerations:
            - { effect: NoSchedule, key: node-role.kubernetes.io/master, operator: Exists }
            - { effect: NoSchedule, key: node-role.kubernetes.io/control-plane, operator: Exists }
          containers:
            - name: speaker
              image: quay.io/metallb/speaker:v0.15.2
              args: [--port=7472]
              securityContext: { capabilities: { add: [NET_RAW] } }
              env:
                - { name: METALLB_ML_BIND_ADDR, valueFrom: { fieldRef: { fieldPath: status.podIP } } }
                - { name: METALLB_ML_LABELS, value: 'app=metallb,component=speaker' }
                - { name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key }
  - kind: Pod
    metadata: { name: speaker-1, namespace: metallb-system, labels: *speaker }
    spec: { nodeName: node1, containers: [{ name: speaker, image: 'quay.io/metallb/speaker:v0.15.2' }] }
    status: { containerStatuses: [{ name: speaker, state: { running: {} } }] }
