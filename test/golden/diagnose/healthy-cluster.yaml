# Recorded on a real cluster.

about: service default/web
cluster:
  serviceCidrs:
    - metadata: { name: kubernetes }
      spec: { cidrs: [ 10.96.0.0/16, fd00:10:96::/112 ] }
      status:
        conditions:
          - { type: Ready, status: "True", reason: "", message: Kubernetes Service CIDR is ready }
      apiVersion: networking.k8s.io/v1
      kind: ServiceCIDR
  pods:
    - metadata:
        name: controller-55df4d44fc-node1
        namespace: metallb-system
        generation: 1
        labels: { app: metallb, component: controller, pod-template-hash: 55df4d44fc }
        annotations:
          prometheus.io/port: "9120"
          prometheus.io/scheme: https
          prometheus.io/scrape: "true"
      spec:
        volumes:
          - { name: cert, secret: { secretName: metallb-webhook-cert, defaultMode: 420 } }
          - name: kube-api-access-kgfkp
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: controller
            image: metallb-ts/controller:0.1.0
            args: [ --port=9120, --log-level=info ]
            ports:
              - { name: metricshttps, containerPort: 9120, protocol: TCP }
              - { name: webhook-server, containerPort: 9443, protocol: TCP }
            env:
              - name: METALLB_POD_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } }
              - { name: METALLB_ML_SECRET_NAME, value: memberlist }
              - { name: METALLB_DEPLOYMENT, value: controller }
            resources: {}
            volumeMounts:
              - { name: cert, readOnly: true, mountPath: /tmp/k8s-webhook-server/serving-certs }
              - name: kube-api-access-kgfkp
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            livenessProbe:
              httpGet: { path: /healthz, port: 17472, scheme: HTTP }
              initialDelaySeconds: 10
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            readinessProbe:
              httpGet: { path: /readyz, port: 17472, scheme: HTTP }
              timeoutSeconds: 5
              periodSeconds: 5
              successThreshold: 1
              failureThreshold: 3
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
            securityContext:
              capabilities: { drop: [ ALL ] }
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
        restartPolicy: Always
        terminationGracePeriodSeconds: 15
        dnsPolicy: ClusterFirst
        nodeSelector: { kubernetes.io/os: linux }
        serviceAccountName: controller
        serviceAccount: controller
        nodeName: node1
        securityContext: { runAsUser: 65534, runAsNonRoot: true, fsGroup: 65534 }
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  labelSelector: { matchLabels: { app: metallb, component: controller } }
                  topologyKey: kubernetes.io/hostname
        schedulerName: default-scheduler
        tolerations:
          - key: node.kubernetes.io/not-ready
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 300
          - key: node.kubernetes.io/unreachable
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 300
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.11
        hostIPs: [ { ip: 192.168.10.11 }, { ip: fd00:192:168:10::11 } ]
        podIP: 10.244.1.2
        podIPs: [ { ip: 10.244.1.2 }, { ip: fd00:10:244:1::2 } ]
        containerStatuses:
          - name: controller
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/metallb-ts/controller:0.1.0
            started: true
            resources: {}
            volumeMounts:
              - name: cert
                mountPath: /tmp/k8s-webhook-server/serving-certs
                readOnly: true
                recursiveReadOnly: Disabled
              - name: kube-api-access-kgfkp
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: BestEffort
      apiVersion: v1
      kind: Pod
    - metadata:
        name: controller-55df4d44fc-node2
        namespace: metallb-system
        generation: 1
        labels: { app: metallb, component: controller, pod-template-hash: 55df4d44fc }
        annotations:
          prometheus.io/port: "9120"
          prometheus.io/scheme: https
          prometheus.io/scrape: "true"
      spec:
        volumes:
          - { name: cert, secret: { secretName: metallb-webhook-cert, defaultMode: 420 } }
          - name: kube-api-access-6gqw2
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: controller
            image: metallb-ts/controller:0.1.0
            args: [ --port=9120, --log-level=info ]
            ports:
              - { name: metricshttps, containerPort: 9120, protocol: TCP }
              - { name: webhook-server, containerPort: 9443, protocol: TCP }
            env:
              - name: METALLB_POD_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } }
              - { name: METALLB_ML_SECRET_NAME, value: memberlist }
              - { name: METALLB_DEPLOYMENT, value: controller }
            resources: {}
            volumeMounts:
              - { name: cert, readOnly: true, mountPath: /tmp/k8s-webhook-server/serving-certs }
              - name: kube-api-access-6gqw2
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            livenessProbe:
              httpGet: { path: /healthz, port: 17472, scheme: HTTP }
              initialDelaySeconds: 10
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            readinessProbe:
              httpGet: { path: /readyz, port: 17472, scheme: HTTP }
              timeoutSeconds: 5
              periodSeconds: 5
              successThreshold: 1
              failureThreshold: 3
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
            securityContext:
              capabilities: { drop: [ ALL ] }
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
        restartPolicy: Always
        terminationGracePeriodSeconds: 15
        dnsPolicy: ClusterFirst
        nodeSelector: { kubernetes.io/os: linux }
        serviceAccountName: controller
        serviceAccount: controller
        nodeName: node2
        securityContext: { runAsUser: 65534, runAsNonRoot: true, fsGroup: 65534 }
        affinity:
          podAntiAffinity:
            preferredDuringSchedulingIgnoredDuringExecution:
              - weight: 100
                podAffinityTerm:
                  labelSelector: { matchLabels: { app: metallb, component: controller } }
                  topologyKey: kubernetes.io/hostname
        schedulerName: default-scheduler
        tolerations:
          - key: node.kubernetes.io/not-ready
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 300
          - key: node.kubernetes.io/unreachable
            operator: Exists
            effect: NoExecute
            tolerationSeconds: 300
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.12
        hostIPs: [ { ip: 192.168.10.12 }, { ip: fd00:192:168:10::12 } ]
        podIP: 10.244.2.2
        podIPs: [ { ip: 10.244.2.2 }, { ip: fd00:10:244:2::2 } ]
        containerStatuses:
          - name: controller
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/metallb-ts/controller:0.1.0
            started: true
            resources: {}
            volumeMounts:
              - name: cert
                mountPath: /tmp/k8s-webhook-server/serving-certs
                readOnly: true
                recursiveReadOnly: Disabled
              - name: kube-api-access-6gqw2
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: BestEffort
      apiVersion: v1
      kind: Pod
    - metadata:
        name: speaker-node1
        namespace: metallb-system
        generation: 1
        labels:
          app: metallb
          component: speaker
          controller-revision-hash: 86978ddb97
          pod-template-generation: "1"
        annotations:
          prometheus.io/port: "9120"
          prometheus.io/scheme: https
          prometheus.io/scrape: "true"
      spec:
        volumes:
          - { name: memberlist, secret: { secretName: memberlist, defaultMode: 420 } }
          - { name: metallb-excludel2, configMap: { name: metallb-excludel2, defaultMode: 292 } }
          - name: memberlist-config
            configMap: { name: metallb-memberlist-config, defaultMode: 420, optional: true }
          - name: kube-api-access-vvmpg
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: speaker
            image: metallb-ts/speaker:0.1.0
            args: [ --port=9120, --log-level=info ]
            ports:
              - { name: metricshttps, hostPort: 9120, containerPort: 9120, protocol: TCP }
              - { name: memberlist-tcp, hostPort: 7946, containerPort: 7946, protocol: TCP }
              - { name: memberlist-udp, hostPort: 7946, containerPort: 7946, protocol: UDP }
              - { name: heartbeat, hostPort: 7947, containerPort: 7947, protocol: UDP }
            env:
              - name: METALLB_NODE_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } }
              - name: METALLB_POD_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } }
              - name: METALLB_HOST
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: status.hostIP } }
              - name: METALLB_ML_BIND_ADDR
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: status.podIP } }
              - { name: METALLB_ML_BIND_PORT, value: "7946" }
              - { name: METALLB_ML_LABELS, value: "app=metallb,component=speaker" }
              - { name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key }
            resources: {}
            volumeMounts:
              - { name: memberlist, mountPath: /etc/ml_secret_key }
              - { name: metallb-excludel2, readOnly: true, mountPath: /etc/metallb }
              - { name: memberlist-config, readOnly: true, mountPath: /etc/metallb/memberlist }
              - name: kube-api-access-vvmpg
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            livenessProbe:
              httpGet: { path: /healthz, port: 17472, host: 127.0.0.1, scheme: HTTP }
              initialDelaySeconds: 10
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            readinessProbe:
              httpGet: { path: /readyz, port: 17472, host: 127.0.0.1, scheme: HTTP }
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
            securityContext:
              capabilities: { add: [ NET_RAW ], drop: [ ALL ] }
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
        restartPolicy: Always
        terminationGracePeriodSeconds: 5
        dnsPolicy: ClusterFirst
        nodeSelector: { kubernetes.io/os: linux }
        serviceAccountName: speaker
        serviceAccount: speaker
        nodeName: node1
        hostNetwork: true
        securityContext: {}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [ { matchFields: [ { key: metadata.name, operator: In, values: [ node1 ] } ] } ]
        schedulerName: default-scheduler
        tolerations:
          - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
          - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/memory-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/pid-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }
          - key: node.kubernetes.io/network-unavailable
            operator: Exists
            effect: NoSchedule
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.11
        hostIPs: [ { ip: 192.168.10.11 }, { ip: fd00:192:168:10::11 } ]
        podIP: 192.168.10.11
        podIPs: [ { ip: 192.168.10.11 }, { ip: fd00:192:168:10::11 } ]
        containerStatuses:
          - name: speaker
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/metallb-ts/speaker:0.1.0
            started: true
            resources: {}
            volumeMounts:
              - { name: memberlist, mountPath: /etc/ml_secret_key }
              - name: metallb-excludel2
                mountPath: /etc/metallb
                readOnly: true
                recursiveReadOnly: Disabled
              - name: memberlist-config
                mountPath: /etc/metallb/memberlist
                readOnly: true
                recursiveReadOnly: Disabled
              - name: kube-api-access-vvmpg
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: BestEffort
      apiVersion: v1
      kind: Pod
    - metadata:
        name: speaker-node2
        namespace: metallb-system
        generation: 1
        labels:
          app: metallb
          component: speaker
          controller-revision-hash: 86978ddb97
          pod-template-generation: "1"
        annotations:
          prometheus.io/port: "9120"
          prometheus.io/scheme: https
          prometheus.io/scrape: "true"
      spec:
        volumes:
          - { name: memberlist, secret: { secretName: memberlist, defaultMode: 420 } }
          - { name: metallb-excludel2, configMap: { name: metallb-excludel2, defaultMode: 292 } }
          - name: memberlist-config
            configMap: { name: metallb-memberlist-config, defaultMode: 420, optional: true }
          - name: kube-api-access-62wrf
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: speaker
            image: metallb-ts/speaker:0.1.0
            args: [ --port=9120, --log-level=info ]
            ports:
              - { name: metricshttps, hostPort: 9120, containerPort: 9120, protocol: TCP }
              - { name: memberlist-tcp, hostPort: 7946, containerPort: 7946, protocol: TCP }
              - { name: memberlist-udp, hostPort: 7946, containerPort: 7946, protocol: UDP }
              - { name: heartbeat, hostPort: 7947, containerPort: 7947, protocol: UDP }
            env:
              - name: METALLB_NODE_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } }
              - name: METALLB_POD_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } }
              - name: METALLB_HOST
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: status.hostIP } }
              - name: METALLB_ML_BIND_ADDR
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: status.podIP } }
              - { name: METALLB_ML_BIND_PORT, value: "7946" }
              - { name: METALLB_ML_LABELS, value: "app=metallb,component=speaker" }
              - { name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key }
            resources: {}
            volumeMounts:
              - { name: memberlist, mountPath: /etc/ml_secret_key }
              - { name: metallb-excludel2, readOnly: true, mountPath: /etc/metallb }
              - { name: memberlist-config, readOnly: true, mountPath: /etc/metallb/memberlist }
              - name: kube-api-access-62wrf
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            livenessProbe:
              httpGet: { path: /healthz, port: 17472, host: 127.0.0.1, scheme: HTTP }
              initialDelaySeconds: 10
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            readinessProbe:
              httpGet: { path: /readyz, port: 17472, host: 127.0.0.1, scheme: HTTP }
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
            securityContext:
              capabilities: { add: [ NET_RAW ], drop: [ ALL ] }
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
        restartPolicy: Always
        terminationGracePeriodSeconds: 5
        dnsPolicy: ClusterFirst
        nodeSelector: { kubernetes.io/os: linux }
        serviceAccountName: speaker
        serviceAccount: speaker
        nodeName: node2
        hostNetwork: true
        securityContext: {}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [ { matchFields: [ { key: metadata.name, operator: In, values: [ node2 ] } ] } ]
        schedulerName: default-scheduler
        tolerations:
          - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
          - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/memory-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/pid-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }
          - key: node.kubernetes.io/network-unavailable
            operator: Exists
            effect: NoSchedule
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.12
        hostIPs: [ { ip: 192.168.10.12 }, { ip: fd00:192:168:10::12 } ]
        podIP: 192.168.10.12
        podIPs: [ { ip: 192.168.10.12 }, { ip: fd00:192:168:10::12 } ]
        containerStatuses:
          - name: speaker
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/metallb-ts/speaker:0.1.0
            started: true
            resources: {}
            volumeMounts:
              - { name: memberlist, mountPath: /etc/ml_secret_key }
              - name: metallb-excludel2
                mountPath: /etc/metallb
                readOnly: true
                recursiveReadOnly: Disabled
              - name: memberlist-config
                mountPath: /etc/metallb/memberlist
                readOnly: true
                recursiveReadOnly: Disabled
              - name: kube-api-access-62wrf
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: BestEffort
      apiVersion: v1
      kind: Pod
    - metadata:
        name: speaker-node3
        namespace: metallb-system
        generation: 1
        labels:
          app: metallb
          component: speaker
          controller-revision-hash: 86978ddb97
          pod-template-generation: "1"
        annotations:
          prometheus.io/port: "9120"
          prometheus.io/scheme: https
          prometheus.io/scrape: "true"
      spec:
        volumes:
          - { name: memberlist, secret: { secretName: memberlist, defaultMode: 420 } }
          - { name: metallb-excludel2, configMap: { name: metallb-excludel2, defaultMode: 292 } }
          - name: memberlist-config
            configMap: { name: metallb-memberlist-config, defaultMode: 420, optional: true }
          - name: kube-api-access-jmvlp
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: speaker
            image: metallb-ts/speaker:0.1.0
            args: [ --port=9120, --log-level=info ]
            ports:
              - { name: metricshttps, hostPort: 9120, containerPort: 9120, protocol: TCP }
              - { name: memberlist-tcp, hostPort: 7946, containerPort: 7946, protocol: TCP }
              - { name: memberlist-udp, hostPort: 7946, containerPort: 7946, protocol: UDP }
              - { name: heartbeat, hostPort: 7947, containerPort: 7947, protocol: UDP }
            env:
              - name: METALLB_NODE_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } }
              - name: METALLB_POD_NAME
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: metadata.name } }
              - name: METALLB_HOST
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: status.hostIP } }
              - name: METALLB_ML_BIND_ADDR
                valueFrom: { fieldRef: { apiVersion: v1, fieldPath: status.podIP } }
              - { name: METALLB_ML_BIND_PORT, value: "7946" }
              - { name: METALLB_ML_LABELS, value: "app=metallb,component=speaker" }
              - { name: METALLB_ML_SECRET_KEY_PATH, value: /etc/ml_secret_key }
            resources: {}
            volumeMounts:
              - { name: memberlist, mountPath: /etc/ml_secret_key }
              - { name: metallb-excludel2, readOnly: true, mountPath: /etc/metallb }
              - { name: memberlist-config, readOnly: true, mountPath: /etc/metallb/memberlist }
              - name: kube-api-access-jmvlp
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            livenessProbe:
              httpGet: { path: /healthz, port: 17472, host: 127.0.0.1, scheme: HTTP }
              initialDelaySeconds: 10
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            readinessProbe:
              httpGet: { path: /readyz, port: 17472, host: 127.0.0.1, scheme: HTTP }
              timeoutSeconds: 1
              periodSeconds: 10
              successThreshold: 1
              failureThreshold: 3
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
            securityContext:
              capabilities: { add: [ NET_RAW ], drop: [ ALL ] }
              readOnlyRootFilesystem: true
              allowPrivilegeEscalation: false
        restartPolicy: Always
        terminationGracePeriodSeconds: 5
        dnsPolicy: ClusterFirst
        nodeSelector: { kubernetes.io/os: linux }
        serviceAccountName: speaker
        serviceAccount: speaker
        nodeName: node3
        hostNetwork: true
        securityContext: {}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [ { matchFields: [ { key: metadata.name, operator: In, values: [ node3 ] } ] } ]
        schedulerName: default-scheduler
        tolerations:
          - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
          - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/memory-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/pid-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }
          - key: node.kubernetes.io/network-unavailable
            operator: Exists
            effect: NoSchedule
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.13
        hostIPs: [ { ip: 192.168.10.13 }, { ip: fd00:192:168:10::13 } ]
        podIP: 192.168.10.13
        podIPs: [ { ip: 192.168.10.13 }, { ip: fd00:192:168:10::13 } ]
        containerStatuses:
          - name: speaker
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/metallb-ts/speaker:0.1.0
            started: true
            resources: {}
            volumeMounts:
              - { name: memberlist, mountPath: /etc/ml_secret_key }
              - name: metallb-excludel2
                mountPath: /etc/metallb
                readOnly: true
                recursiveReadOnly: Disabled
              - name: memberlist-config
                mountPath: /etc/metallb/memberlist
                readOnly: true
                recursiveReadOnly: Disabled
              - name: kube-api-access-jmvlp
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: BestEffort
      apiVersion: v1
      kind: Pod
  configurationStates:
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        annotations: {}
        generation: 1
        labels: { metallb.io/component-type: controller }
        name: controller
        namespace: metallb-system
      status:
        conditions: [ { message: "", reason: Reconciled, status: "True", type: poolReconcilerValid } ]
        errorSummary: ""
        result: Valid
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        annotations:
          metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.254.0.11","192.168.10.11","fd00:192:168:10::11"]}'
        generation: 1
        labels: { metallb.io/component-type: speaker, metallb.io/node-name: node1 }
        name: speaker-node1
        namespace: metallb-system
      status:
        conditions: [ { message: "", reason: Reconciled, status: "True", type: configReconcilerValid } ]
        errorSummary: ""
        result: Valid
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        annotations:
          metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.254.0.12","192.168.10.12","fd00:192:168:10::12"]}'
        generation: 1
        labels: { metallb.io/component-type: speaker, metallb.io/node-name: node2 }
        name: speaker-node2
        namespace: metallb-system
      status:
        conditions: [ { message: "", reason: Reconciled, status: "True", type: configReconcilerValid } ]
        errorSummary: ""
        result: Valid
    - apiVersion: metallb.io/v1beta1
      kind: ConfigurationState
      metadata:
        annotations:
          metallb.io/host-addresses: '{"gateways":["192.168.10.1","fd00:192:168:10::1"],"addresses":["10.254.0.13","192.168.10.13","fd00:192:168:10::13"]}'
        generation: 1
        labels: { metallb.io/component-type: speaker, metallb.io/node-name: node3 }
        name: speaker-node3
        namespace: metallb-system
      status:
        conditions: [ { message: "", reason: Reconciled, status: "True", type: configReconcilerValid } ]
        errorSummary: ""
        result: Valid
  dhcpLeases: []
  snapshot:
    pools:
      - apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: { annotations: {}, generation: 1, name: lan, namespace: metallb-system }
        spec: { addresses: [ 192.168.10.200-192.168.10.230 ], autoAssign: true, avoidBuggyIPs: false }
        status: { assignedIPv4: 2, assignedIPv6: 0, availableIPv4: 29, availableIPv6: 0 }
      - apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: { annotations: {}, generation: 1, name: routed, namespace: metallb-system }
        spec: { addresses: [ 203.0.113.0/28 ], autoAssign: false, avoidBuggyIPs: false }
        status: { assignedIPv4: 2, assignedIPv6: 0, availableIPv4: 14, availableIPv6: 0 }
      - apiVersion: metallb.io/v1beta1
        kind: IPAddressPool
        metadata: { annotations: {}, generation: 1, name: six, namespace: metallb-system }
        spec:
          addresses: [ fd00:192:168:10::200-fd00:192:168:10::250 ]
          autoAssign: false
          avoidBuggyIPs: false
        status: { assignedIPv4: 0, assignedIPv6: 1, availableIPv4: 0, availableIPv6: 80 }
    l2Advertisements:
      - apiVersion: metallb.io/v1beta1
        kind: L2Advertisement
        metadata: { annotations: {}, generation: 1, name: lan, namespace: metallb-system }
        spec: { ipAddressPools: [ lan, six ] }
    bgpAdvertisements:
      - apiVersion: metallb.io/v1beta1
        kind: BGPAdvertisement
        metadata: { annotations: {}, generation: 1, name: routed, namespace: metallb-system }
        spec: { aggregationLength: 32, aggregationLengthV6: 128, ipAddressPools: [ routed ] }
    peers:
      - apiVersion: metallb.io/v1beta2
        kind: BGPPeer
        metadata: { annotations: {}, generation: 1, name: tor, namespace: metallb-system }
        spec:
          bfdProfile: slow
          connectTime: 1s
          disableMP: false
          dualStackAddressFamily: false
          holdTime: 9s
          myASN: 64512
          password: secret
          passwordSecret: {}
          peerASN: 64513
          peerAddress: 192.168.10.1
          peerPort: 179
    bfdProfiles:
      - apiVersion: metallb.io/v1beta1
        kind: BFDProfile
        metadata: { annotations: {}, generation: 1, name: slow, namespace: metallb-system }
        spec: { detectMultiplier: 5, receiveInterval: 1000, transmitInterval: 1000 }
    communities: []
    nodes:
      - metadata:
          name: node1
          labels:
            beta.kubernetes.io/arch: amd64
            beta.kubernetes.io/os: linux
            kubernetes.io/arch: amd64
            kubernetes.io/hostname: node1
            kubernetes.io/os: linux
          annotations:
            node.alpha.kubernetes.io/ttl: "0"
            volumes.kubernetes.io/controller-managed-attach-detach: "true"
        spec: {}
        status:
          capacity:
            cpu: "2"
            ephemeral-storage: 264212084Ki
            hugepages-1Gi: "0"
            hugepages-2Mi: "0"
            memory: 24681188Ki
            pods: "110"
          allocatable:
            cpu: "2"
            ephemeral-storage: 264212084Ki
            hugepages-1Gi: "0"
            hugepages-2Mi: "0"
            memory: 24681188Ki
            pods: "110"
          conditions:
            - type: MemoryPressure
              status: "False"
              reason: KubeletHasSufficientMemory
              message: kubelet has sufficient memory available
            - type: DiskPressure
              status: "False"
              reason: KubeletHasNoDiskPressure
              message: kubelet has no disk pressure
            - type: PIDPressure
              status: "False"
              reason: KubeletHasSufficientPID
              message: kubelet has sufficient PID available
            - type: Ready
              status: "True"
              reason: KubeletReady
              message: kubelet is posting ready status
          addresses:
            - { type: InternalIP, address: 192.168.10.11 }
            - { type: InternalIP, address: fd00:192:168:10::11 }
            - { type: Hostname, address: node1 }
          daemonEndpoints: { kubeletEndpoint: { Port: 10250 } }
        apiVersion: v1
        kind: Node
      - metadata:
          name: node2
          labels:
            beta.kubernetes.io/arch: amd64
            beta.kubernetes.io/os: linux
            kubernetes.io/arch: amd64
            kubernetes.io/hostname: node2
            kubernetes.io/os: linux
          annotations:
            node.alpha.kubernetes.io/ttl: "0"
            volumes.kubernetes.io/controller-managed-attach-detach: "true"
        spec: {}
        status:
          capacity:
            cpu: "2"
            ephemeral-storage: 264212084Ki
            hugepages-1Gi: "0"
            hugepages-2Mi: "0"
            memory: 24681188Ki
            pods: "110"
          allocatable:
            cpu: "2"
            ephemeral-storage: 264212084Ki
            hugepages-1Gi: "0"
            hugepages-2Mi: "0"
            memory: 24681188Ki
            pods: "110"
          conditions:
            - type: MemoryPressure
              status: "False"
              reason: KubeletHasSufficientMemory
              message: kubelet has sufficient memory available
            - type: DiskPressure
              status: "False"
              reason: KubeletHasNoDiskPressure
              message: kubelet has no disk pressure
            - type: PIDPressure
              status: "False"
              reason: KubeletHasSufficientPID
              message: kubelet has sufficient PID available
            - type: Ready
              status: "True"
              reason: KubeletReady
              message: kubelet is posting ready status
          addresses:
            - { type: InternalIP, address: 192.168.10.12 }
            - { type: InternalIP, address: fd00:192:168:10::12 }
            - { type: Hostname, address: node2 }
          daemonEndpoints: { kubeletEndpoint: { Port: 10250 } }
        apiVersion: v1
        kind: Node
      - metadata:
          name: node3
          labels:
            beta.kubernetes.io/arch: amd64
            beta.kubernetes.io/os: linux
            kubernetes.io/arch: amd64
            kubernetes.io/hostname: node3
            kubernetes.io/os: linux
          annotations:
            node.alpha.kubernetes.io/ttl: "0"
            volumes.kubernetes.io/controller-managed-attach-detach: "true"
        spec: {}
        status:
          capacity:
            cpu: "2"
            ephemeral-storage: 264212084Ki
            hugepages-1Gi: "0"
            hugepages-2Mi: "0"
            memory: 24681188Ki
            pods: "110"
          allocatable:
            cpu: "2"
            ephemeral-storage: 264212084Ki
            hugepages-1Gi: "0"
            hugepages-2Mi: "0"
            memory: 24681188Ki
            pods: "110"
          conditions:
            - type: MemoryPressure
              status: "False"
              reason: KubeletHasSufficientMemory
              message: kubelet has sufficient memory available
            - type: DiskPressure
              status: "False"
              reason: KubeletHasNoDiskPressure
              message: kubelet has no disk pressure
            - type: PIDPressure
              status: "False"
              reason: KubeletHasSufficientPID
              message: kubelet has sufficient PID available
            - type: Ready
              status: "True"
              reason: KubeletReady
              message: kubelet is posting ready status
          addresses:
            - { type: InternalIP, address: 192.168.10.13 }
            - { type: InternalIP, address: fd00:192:168:10::13 }
            - { type: Hostname, address: node3 }
          daemonEndpoints: { kubeletEndpoint: { Port: 10250 } }
        apiVersion: v1
        kind: Node
    namespaces:
      - metadata: { name: default, labels: { kubernetes.io/metadata.name: default } }
        spec: {}
        status: { phase: Active }
        apiVersion: v1
        kind: Namespace
      - metadata: { name: kube-node-lease, labels: { kubernetes.io/metadata.name: kube-node-lease } }
        spec: {}
        status: { phase: Active }
        apiVersion: v1
        kind: Namespace
      - metadata: { name: kube-public, labels: { kubernetes.io/metadata.name: kube-public } }
        spec: {}
        status: { phase: Active }
        apiVersion: v1
        kind: Namespace
      - metadata: { name: kube-system, labels: { kubernetes.io/metadata.name: kube-system } }
        spec: {}
        status: { phase: Active }
        apiVersion: v1
        kind: Namespace
      - metadata:
          name: metallb-system
          labels:
            kubernetes.io/metadata.name: metallb-system
            pod-security.kubernetes.io/audit: privileged
            pod-security.kubernetes.io/enforce: privileged
            pod-security.kubernetes.io/warn: privileged
          annotations: {}
        spec: {}
        status: { phase: Active }
        apiVersion: v1
        kind: Namespace
  services:
    - metadata:
        name: kubernetes
        namespace: default
        labels: { component: apiserver, provider: kubernetes }
      spec:
        ports: [ { name: https, protocol: TCP, port: 443, targetPort: 6443 } ]
        clusterIP: 10.96.0.1
        clusterIPs: [ 10.96.0.1 ]
        type: ClusterIP
        sessionAffinity: None
        ipFamilies: [ IPv4 ]
        ipFamilyPolicy: SingleStack
        internalTrafficPolicy: Cluster
      status: { loadBalancer: {} }
      apiVersion: v1
      kind: Service
    - metadata:
        name: near
        namespace: default
        annotations:
          controller.metallb.io/last-ips: default/near=192.168.10.201
          metallb.io/ip-allocated-from-pool: lan
      spec:
        ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 32593 } ]
        selector: { app: web }
        clusterIP: 10.96.225.167
        clusterIPs: [ 10.96.225.167 ]
        type: LoadBalancer
        sessionAffinity: None
        externalTrafficPolicy: Local
        healthCheckNodePort: 31833
        ipFamilies: [ IPv4 ]
        ipFamilyPolicy: SingleStack
        allocateLoadBalancerNodePorts: true
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: { ingress: [ { ip: 192.168.10.201, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 192.168.10.201 from pool lan
      apiVersion: v1
      kind: Service
    - metadata:
        name: routed
        namespace: default
        annotations:
          controller.metallb.io/last-ips: default/routed=203.0.113.0
          metallb.io/address-pool: routed
          metallb.io/ip-allocated-from-pool: routed
      spec:
        ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 30335 } ]
        selector: { app: web }
        clusterIP: 10.96.27.175
        clusterIPs: [ 10.96.27.175 ]
        type: LoadBalancer
        sessionAffinity: None
        externalTrafficPolicy: Cluster
        ipFamilies: [ IPv4 ]
        ipFamilyPolicy: SingleStack
        allocateLoadBalancerNodePorts: true
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: { ingress: [ { ip: 203.0.113.0, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 203.0.113.0 from pool routed
      apiVersion: v1
      kind: Service
    - metadata:
        name: routed-near
        namespace: default
        annotations:
          controller.metallb.io/last-ips: default/routed-near=203.0.113.1
          metallb.io/address-pool: routed
          metallb.io/ip-allocated-from-pool: routed
      spec:
        ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 32766 } ]
        selector: { app: web }
        clusterIP: 10.96.8.238
        clusterIPs: [ 10.96.8.238 ]
        type: LoadBalancer
        sessionAffinity: None
        externalTrafficPolicy: Local
        healthCheckNodePort: 30104
        ipFamilies: [ IPv4 ]
        ipFamilyPolicy: SingleStack
        allocateLoadBalancerNodePorts: true
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: { ingress: [ { ip: 203.0.113.1, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 203.0.113.1 from pool routed
      apiVersion: v1
      kind: Service
    - metadata:
        name: six
        namespace: default
        annotations:
          controller.metallb.io/last-ips: default/six=fd00:192:168:10::200
          metallb.io/address-pool: six
          metallb.io/ip-allocated-from-pool: six
      spec:
        ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 31907 } ]
        selector: { app: web }
        clusterIP: fd00:10:96::a71e
        clusterIPs: [ fd00:10:96::a71e ]
        type: LoadBalancer
        sessionAffinity: None
        externalTrafficPolicy: Cluster
        ipFamilies: [ IPv6 ]
        ipFamilyPolicy: SingleStack
        allocateLoadBalancerNodePorts: true
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: { ingress: [ { ip: fd00:192:168:10::200, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds fd00:192:168:10::200 from pool six
      apiVersion: v1
      kind: Service
    - metadata:
        name: web
        namespace: default
        annotations:
          controller.metallb.io/last-ips: default/web=192.168.10.200
          metallb.io/ip-allocated-from-pool: lan
      spec:
        ports: [ { protocol: TCP, port: 80, targetPort: 8080, nodePort: 32685 } ]
        selector: { app: web }
        clusterIP: 10.96.150.25
        clusterIPs: [ 10.96.150.25 ]
        type: LoadBalancer
        sessionAffinity: None
        externalTrafficPolicy: Cluster
        ipFamilies: [ IPv4 ]
        ipFamilyPolicy: SingleStack
        allocateLoadBalancerNodePorts: true
        internalTrafficPolicy: Cluster
      status:
        loadBalancer: { ingress: [ { ip: 192.168.10.200, ipMode: VIP } ] }
        conditions:
          - type: metallb.io/AddressAllocated
            status: "True"
            reason: Allocated
            message: holds 192.168.10.200 from pool lan
      apiVersion: v1
      kind: Service
    - metadata:
        name: metallb-webhook-service
        namespace: metallb-system
        labels: { app: metallb }
        annotations: {}
      spec:
        ports: [ { protocol: TCP, port: 443, targetPort: 9443 } ]
        selector: { app: metallb, component: controller }
        clusterIP: 10.96.124.207
        clusterIPs: [ 10.96.124.207 ]
        type: ClusterIP
        sessionAffinity: None
        ipFamilies: [ IPv4 ]
        ipFamilyPolicy: SingleStack
        internalTrafficPolicy: Cluster
      status: { loadBalancer: {} }
      apiVersion: v1
      kind: Service
  endpointSlices:
    - metadata:
        name: kubernetes
        namespace: default
        generation: 1
        labels: { kubernetes.io/service-name: kubernetes }
      addressType: IPv4
      endpoints: [ { addresses: [ 192.168.10.11 ], conditions: { ready: true } } ]
      ports: [ { name: https, protocol: TCP, port: 6443 } ]
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
    - metadata:
        name: near-ipv4
        namespace: default
        generation: 4
        labels:
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
          kubernetes.io/service-name: near
        annotations: { endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T09:47:47Z }
      addressType: IPv4
      endpoints:
        - addresses: [ 10.244.3.2 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node3 }
          nodeName: node3
        - addresses: [ 10.244.2.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node2 }
          nodeName: node2
        - addresses: [ 10.244.1.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node1 }
          nodeName: node1
      ports: [ { name: "", protocol: TCP, port: 8080 } ]
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
    - metadata:
        name: routed-near-ipv4
        namespace: default
        generation: 4
        labels:
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
          kubernetes.io/service-name: routed-near
        annotations: { endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T09:47:47Z }
      addressType: IPv4
      endpoints:
        - addresses: [ 10.244.3.2 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node3 }
          nodeName: node3
        - addresses: [ 10.244.2.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node2 }
          nodeName: node2
        - addresses: [ 10.244.1.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node1 }
          nodeName: node1
      ports: [ { name: "", protocol: TCP, port: 8080 } ]
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
    - metadata:
        name: routed-ipv4
        namespace: default
        generation: 4
        labels:
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
          kubernetes.io/service-name: routed
        annotations: { endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T09:47:47Z }
      addressType: IPv4
      endpoints:
        - addresses: [ 10.244.3.2 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node3 }
          nodeName: node3
        - addresses: [ 10.244.2.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node2 }
          nodeName: node2
        - addresses: [ 10.244.1.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node1 }
          nodeName: node1
      ports: [ { name: "", protocol: TCP, port: 8080 } ]
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
    - metadata:
        name: six-ipv6
        namespace: default
        generation: 4
        labels:
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
          kubernetes.io/service-name: six
        annotations: { endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T09:47:47Z }
      addressType: IPv6
      endpoints:
        - addresses: [ fd00:10:244:3::2 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node3 }
          nodeName: node3
        - addresses: [ fd00:10:244:2::3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node2 }
          nodeName: node2
        - addresses: [ fd00:10:244:1::3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node1 }
          nodeName: node1
      ports: [ { name: "", protocol: TCP, port: 8080 } ]
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
    - metadata:
        name: web-ipv4
        namespace: default
        generation: 4
        labels:
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
          kubernetes.io/service-name: web
        annotations: { endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T09:47:47Z }
      addressType: IPv4
      endpoints:
        - addresses: [ 10.244.3.2 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node3 }
          nodeName: node3
        - addresses: [ 10.244.2.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node2 }
          nodeName: node2
        - addresses: [ 10.244.1.3 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: default, name: web-node1 }
          nodeName: node1
      ports: [ { name: "", protocol: TCP, port: 8080 } ]
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
    - metadata:
        name: metallb-webhook-service-ipv4
        namespace: metallb-system
        generation: 5
        labels:
          app: metallb
          endpointslice.kubernetes.io/managed-by: endpointslice-controller.k8s.io
          kubernetes.io/service-name: metallb-webhook-service
        annotations: { endpoints.kubernetes.io/last-change-trigger-time: 2026-12-29T09:47:07Z }
      addressType: IPv4
      endpoints:
        - addresses: [ 10.244.2.2 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: metallb-system, name: controller-55df4d44fc-node2 }
          nodeName: node2
        - addresses: [ 10.244.1.2 ]
          conditions: { ready: true, serving: true, terminating: false }
          targetRef: { kind: Pod, namespace: metallb-system, name: controller-55df4d44fc-node1 }
          nodeName: node1
      ports: [ { name: "", protocol: TCP, port: 9443 } ]
      apiVersion: discovery.k8s.io/v1
      kind: EndpointSlice
  l2Statuses:
    - apiVersion: metallb.io/v1beta1
      kind: ServiceL2Status
      metadata:
        generation: 1
        labels:
          metallb.io/node: node2
          metallb.io/service-name: six
          metallb.io/service-namespace: default
        name: l2-six-node2
        namespace: metallb-system
      spec: {}
      status: { node: node2, serviceName: six, serviceNamespace: default }
    - apiVersion: metallb.io/v1beta1
      kind: ServiceL2Status
      metadata:
        generation: 1
        labels:
          metallb.io/node: node3
          metallb.io/service-name: near
          metallb.io/service-namespace: default
        name: l2-near-node3
        namespace: metallb-system
      spec: {}
      status: { node: node3, serviceName: near, serviceNamespace: default }
    - apiVersion: metallb.io/v1beta1
      kind: ServiceL2Status
      metadata:
        generation: 1
        labels:
          metallb.io/node: node2
          metallb.io/service-name: web
          metallb.io/service-namespace: default
        name: l2-web-node2
        namespace: metallb-system
      spec: {}
      status: { node: node2, serviceName: web, serviceNamespace: default }
  unread: []
  missing: []
  backends:
    - metadata:
        name: web-node2
        namespace: default
        generation: 1
        labels: { app: web, controller-revision-hash: f859f6469, pod-template-generation: "1" }
      spec:
        volumes:
          - name: kube-api-access-jdrjd
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: web
            image: docker.io/library/busybox:test
            command: [ httpd, -f, -p, "8080", -h, /www ]
            env:
              - { name: NODE, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } } }
            resources: { requests: { cpu: 400m } }
            volumeMounts:
              - name: kube-api-access-jdrjd
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
        restartPolicy: Always
        terminationGracePeriodSeconds: 0
        dnsPolicy: ClusterFirst
        serviceAccountName: default
        serviceAccount: default
        nodeName: node2
        securityContext: {}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [ { matchFields: [ { key: metadata.name, operator: In, values: [ node2 ] } ] } ]
        schedulerName: default-scheduler
        tolerations:
          - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/memory-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/pid-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.12
        hostIPs: [ { ip: 192.168.10.12 }, { ip: fd00:192:168:10::12 } ]
        podIP: 10.244.2.3
        podIPs: [ { ip: 10.244.2.3 }, { ip: fd00:10:244:2::3 } ]
        containerStatuses:
          - name: web
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/library/busybox:test
            started: true
            allocatedResources: { cpu: 400m }
            resources: { requests: { cpu: 400m } }
            volumeMounts:
              - name: kube-api-access-jdrjd
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: Burstable
      apiVersion: v1
      kind: Pod
    - metadata:
        name: web-node1
        namespace: default
        generation: 1
        labels: { app: web, controller-revision-hash: f859f6469, pod-template-generation: "1" }
      spec:
        volumes:
          - name: kube-api-access-9lxdn
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: web
            image: docker.io/library/busybox:test
            command: [ httpd, -f, -p, "8080", -h, /www ]
            env:
              - { name: NODE, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } } }
            resources: { requests: { cpu: 400m } }
            volumeMounts:
              - name: kube-api-access-9lxdn
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
        restartPolicy: Always
        terminationGracePeriodSeconds: 0
        dnsPolicy: ClusterFirst
        serviceAccountName: default
        serviceAccount: default
        nodeName: node1
        securityContext: {}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [ { matchFields: [ { key: metadata.name, operator: In, values: [ node1 ] } ] } ]
        schedulerName: default-scheduler
        tolerations:
          - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/memory-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/pid-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.11
        hostIPs: [ { ip: 192.168.10.11 }, { ip: fd00:192:168:10::11 } ]
        podIP: 10.244.1.3
        podIPs: [ { ip: 10.244.1.3 }, { ip: fd00:10:244:1::3 } ]
        containerStatuses:
          - name: web
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/library/busybox:test
            started: true
            allocatedResources: { cpu: 400m }
            resources: { requests: { cpu: 400m } }
            volumeMounts:
              - name: kube-api-access-9lxdn
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: Burstable
      apiVersion: v1
      kind: Pod
    - metadata:
        name: web-node3
        namespace: default
        generation: 1
        labels: { app: web, controller-revision-hash: f859f6469, pod-template-generation: "1" }
      spec:
        volumes:
          - name: kube-api-access-b9stv
            projected:
              sources:
                - { serviceAccountToken: { expirationSeconds: 3607, path: token } }
                - { configMap: { name: kube-root-ca.crt, items: [ { key: ca.crt, path: ca.crt } ] } }
                - downwardAPI:
                    items: [ { path: namespace, fieldRef: { apiVersion: v1, fieldPath: metadata.namespace } } ]
              defaultMode: 420
        containers:
          - name: web
            image: docker.io/library/busybox:test
            command: [ httpd, -f, -p, "8080", -h, /www ]
            env:
              - { name: NODE, valueFrom: { fieldRef: { apiVersion: v1, fieldPath: spec.nodeName } } }
            resources: { requests: { cpu: 400m } }
            volumeMounts:
              - name: kube-api-access-b9stv
                readOnly: true
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
            terminationMessagePath: /dev/termination-log
            terminationMessagePolicy: File
            imagePullPolicy: IfNotPresent
        restartPolicy: Always
        terminationGracePeriodSeconds: 0
        dnsPolicy: ClusterFirst
        serviceAccountName: default
        serviceAccount: default
        nodeName: node3
        securityContext: {}
        affinity:
          nodeAffinity:
            requiredDuringSchedulingIgnoredDuringExecution:
              nodeSelectorTerms: [ { matchFields: [ { key: metadata.name, operator: In, values: [ node3 ] } ] } ]
        schedulerName: default-scheduler
        tolerations:
          - { key: node.kubernetes.io/not-ready, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/unreachable, operator: Exists, effect: NoExecute }
          - { key: node.kubernetes.io/disk-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/memory-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/pid-pressure, operator: Exists, effect: NoSchedule }
          - { key: node.kubernetes.io/unschedulable, operator: Exists, effect: NoSchedule }
        priority: 0
        enableServiceLinks: true
        preemptionPolicy: PreemptLowerPriority
      status:
        observedGeneration: 1
        phase: Running
        conditions:
          - { type: PodReadyToStartContainers, observedGeneration: 1, status: "True" }
          - { type: Initialized, observedGeneration: 1, status: "True" }
          - { type: Ready, observedGeneration: 1, status: "True" }
          - { type: ContainersReady, observedGeneration: 1, status: "True" }
          - { type: PodScheduled, observedGeneration: 1, status: "True" }
        hostIP: 192.168.10.13
        hostIPs: [ { ip: 192.168.10.13 }, { ip: fd00:192:168:10::13 } ]
        podIP: 10.244.3.2
        podIPs: [ { ip: 10.244.3.2 }, { ip: fd00:10:244:3::2 } ]
        containerStatuses:
          - name: web
            state: { running: {} }
            lastState: {}
            ready: true
            restartCount: 0
            image: docker.io/library/busybox:test
            started: true
            allocatedResources: { cpu: 400m }
            resources: { requests: { cpu: 400m } }
            volumeMounts:
              - name: kube-api-access-b9stv
                mountPath: /var/run/secrets/kubernetes.io/serviceaccount
                readOnly: true
                recursiveReadOnly: Disabled
        qosClass: Burstable
      apiVersion: v1
      kind: Pod
  otherInstallations: []
clues:
  backends:
    web-node2: { ports: [], policies: [] }
    web-node1: { ports: [], policies: [] }
    web-node3: { ports: [], policies: [] }
answers:
  views:
    - node: node1
      speaker:
        options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
        members: [ node1, node2, node3 ]
        held: []
        interfaces: { node1: [], node2: [], node3: [] }
        reports:
          node1:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node2:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node3:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
      configuration:
        since: 2026-12-29T09:47:44Z
        differs: []
        generations:
          IPAddressPool metallb-system/lan: "1"
          IPAddressPool metallb-system/six: "1"
          IPAddressPool metallb-system/routed: "1"
          L2Advertisement metallb-system/lan: "1"
          BGPPeer metallb-system/tor: "1"
          BGPAdvertisement metallb-system/routed: "1"
          BFDProfile metallb-system/slow: "1"
      verdict:
        layer2:
          node: node1
          announces: false
          reasons:
            - { code: notOwner, message: node node1 does not answer for the service }
            - { code: electionLost, message: node node2 comes first of 3 for 192.168.10.200 }
          interfaces: []
          score: 0
        bgp:
          node: node1
          announces: false
          reasons: [ { code: notOwner, message: no BGPAdvertisement for pool lan selects node node1 } ]
          warnings: []
          prefixes: []
          peers: []
        announced: { bgp: [], layer2: [] }
      sessions: []
    - node: node2
      speaker:
        options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
        members: [ node1, node2, node3 ]
        held: []
        interfaces: { node2: [], node3: [], node1: [] }
        reports:
          node2:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node3:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node1:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
      configuration:
        since: 2026-12-29T09:47:44Z
        differs: []
        generations:
          IPAddressPool metallb-system/lan: "1"
          IPAddressPool metallb-system/six: "1"
          IPAddressPool metallb-system/routed: "1"
          L2Advertisement metallb-system/lan: "1"
          BGPPeer metallb-system/tor: "1"
          BGPAdvertisement metallb-system/routed: "1"
          BFDProfile metallb-system/slow: "1"
      verdict:
        layer2:
          node: node2
          announces: true
          reasons: [ { code: owner, message: first of 3 candidates for 192.168.10.200 } ]
          interfaces: all
          score: 0
        bgp:
          node: node2
          announces: false
          reasons: [ { code: notOwner, message: no BGPAdvertisement for pool lan selects node node2 } ]
          warnings: []
          prefixes: []
          peers: []
        announced: { bgp: [], layer2: [ 192.168.10.200 ] }
      sessions: []
    - node: node3
      speaker:
        options: { ignoreExcludeLb: false, lbClass: "", drainCordoned: false, balanced: false }
        members: [ node1, node2, node3 ]
        held: []
        interfaces: { node3: [], node2: [], node1: [] }
        reports:
          node3:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node2:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
          node1:
            forwarding: confirmed
            failingPorts: []
            drainCordoned: false
            subnets: [ 10.254.0.0/24, 192.168.10.0/24, fd00:192:168:10::/64 ]
      configuration:
        since: 2026-12-29T09:47:44Z
        differs: []
        generations:
          IPAddressPool metallb-system/lan: "1"
          IPAddressPool metallb-system/six: "1"
          IPAddressPool metallb-system/routed: "1"
          L2Advertisement metallb-system/lan: "1"
          BGPPeer metallb-system/tor: "1"
          BGPAdvertisement metallb-system/routed: "1"
          BFDProfile metallb-system/slow: "1"
      verdict:
        layer2:
          node: node3
          announces: false
          reasons:
            - { code: notOwner, message: node node3 does not answer for the service }
            - { code: electionLost, message: node node2 comes first of 3 for 192.168.10.200 }
          interfaces: []
          score: 0
        bgp:
          node: node3
          announces: false
          reasons: [ { code: notOwner, message: no BGPAdvertisement for pool lan selects node node3 } ]
          warnings: []
          prefixes: []
          peers: []
        announced: { bgp: [], layer2: [] }
      sessions: []
  silent: []
isLive: true
probes:
  answers:
    - node: node1
      neighbors:
        - ip: 192.168.10.200
          interface: eth0
          onLink: true
          answers: [ { mac: 02:00:00:00:00:12, node: node2 } ]
      requests: {}
      interfaces:
        - name: eth0
          mac: 02:00:00:00:00:11
          carrier: true
          mtu: 1500
          rpFilter: 0
          isForwarding: true
          dropsBroadcasts: false
          isDeaf: false
      clients: [ { client: 198.51.100.1, interface: eth0, isAccepted: true, back: eth0 } ]
      connections: []
      reach:
        - to: default
          address: 198.51.100.1
          interface: eth0
          gateway: 192.168.10.1
          gatewayAnswersPing: true
        - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
      tracked: { count: 211, most: 262144 }
    - node: node2
      neighbors: [ { ip: 192.168.10.200, interface: eth0, onLink: true, answers: [] } ]
      requests: { 192.168.10.200: 6 }
      interfaces:
        - name: eth0
          mac: 02:00:00:00:00:12
          carrier: true
          mtu: 1500
          rpFilter: 0
          isForwarding: true
          dropsBroadcasts: false
          isDeaf: false
      clients: [ { client: 198.51.100.1, interface: eth0, isAccepted: true, back: eth0 } ]
      connections:
        - { address: 192.168.10.200, port: 80, to: address, isOpen: true }
        - { address: 10.96.150.25, port: 80, to: clusterIP, isOpen: true }
        - address: 10.244.3.2
          port: 8080
          to: endpoint
          on: node3
          isOpen: true
          interface: eth0
          gateway: 192.168.10.13
        - address: 10.244.2.3
          port: 8080
          to: endpoint
          on: node2
          isOpen: true
          interface: cni0
        - address: 10.244.1.3
          port: 8080
          to: endpoint
          on: node1
          isOpen: true
          interface: eth0
          gateway: 192.168.10.11
      reach:
        - to: default
          address: 198.51.100.1
          interface: eth0
          gateway: 192.168.10.1
          gatewayAnswersPing: true
        - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
      tracked: { count: 94, most: 262144 }
    - node: node3
      neighbors:
        - ip: 192.168.10.200
          interface: eth0
          onLink: true
          answers: [ { mac: 02:00:00:00:00:12, node: node2 } ]
      requests: {}
      interfaces:
        - name: eth0
          mac: 02:00:00:00:00:13
          carrier: true
          mtu: 1500
          rpFilter: 0
          isForwarding: true
          dropsBroadcasts: false
          isDeaf: false
      clients: [ { client: 198.51.100.1, interface: eth0, isAccepted: true, back: eth0 } ]
      connections: []
      reach:
        - to: default
          address: 198.51.100.1
          interface: eth0
          gateway: 192.168.10.1
          gatewayAnswersPing: true
        - { to: router, address: 192.168.10.1, interface: eth0, answersPing: true }
      tracked: { count: 62, most: 262144 }
  silent: []
  unfinished: []
  attempts:
    - via: 192.168.10.200
      address: 192.168.10.200
      port: 80
      answer: accepted
      from: node1
      through: node2
    - via: 192.168.10.200
      address: 192.168.10.200
      port: 80
      answer: accepted
      from: node3
      through: node2
  viaRouters: []
  traced:
    - via: 192.168.10.200
      source: 192.168.10.11
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node1
      through: node2
      kind: node
      fates:
        - { count: 5, end: passed, node: node2, to: { address: 10.244.1.3, port: 8080 } }
        - { count: 3, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
    - via: 192.168.10.200
      source: 192.168.10.13
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node3
      through: node2
      kind: node
      fates:
        - { count: 2, end: passed, node: node2, to: { address: 10.244.2.3, port: 8080 } }
        - { count: 4, end: passed, node: node2, to: { address: 10.244.3.2, port: 8080 } }
        - { count: 2, end: passed, node: node2, to: { address: 10.244.1.3, port: 8080 } }
    - source: 192.168.10.1
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node2
      through: node2
      kind: gateway
      fates:
        - count: 1
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.3.2, port: 8080 }
          nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
          abort: { node: node2, isForwarded: true }
        - count: 5
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.2.3, port: 8080 }
          nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
          abort: { node: node2, isForwarded: true }
        - count: 2
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.1.3, port: 8080 }
          nextHop: { address: 192.168.10.1, mac: 02:00:00:00:00:01 }
          abort: { node: node2, isForwarded: true }
    - source: 192.168.10.11
      address: 192.168.10.200
      port: 80
      protocol: TCP
      count: 8
      from: node2
      through: node2
      kind: comparison
      fates:
        - count: 2
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.1.3, port: 8080 }
          nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
          abort: { node: node2, isForwarded: true }
        - count: 1
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.2.3, port: 8080 }
          nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
          abort: { node: node2, isForwarded: true }
        - count: 5
          end: passed
          node: node2
          interface: eth0
          to: { address: 10.244.3.2, port: 8080 }
          nextHop: { address: 192.168.10.11, mac: 02:00:00:00:00:11 }
          abort: { node: node2, isForwarded: true }
  unresolved: []
  bypassed: []
  duplicates: []
  roundTrips:
    - node: node2
      host: 192.168.10.1
      address: 192.168.10.200
      arrivedOn: node2
      answersNode: true
  gatewayTrips: []
  withoutProxy: []
states: []
