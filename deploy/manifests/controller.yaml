apiVersion: apps/v1
kind: Deployment
metadata: { name: controller, namespace: metallb-system, labels: { app: metallb, component: controller } }
spec:
  # One decides, the other takes over within 20 s when its node dies. Both answer webhooks.
  replicas: 2
  # An old Pod goes before a new one comes: the new one then finds a node without a controller.
  strategy: { type: RollingUpdate, rollingUpdate: { maxSurge: 0, maxUnavailable: 1 } }
  # A rollout ends only after kube-proxy has learnt of the Pods, so that the webhook answers then.
  minReadySeconds: 2
  revisionHistoryLimit: 3
  selector: { matchLabels: { app: metallb, component: controller } }
  template:
    metadata:
      annotations: { prometheus.io/port: '9120', prometheus.io/scheme: https, prometheus.io/scrape: 'true' }
      labels: { app: metallb, component: controller }
    spec:
      serviceAccountName: controller
      # Told to end, it answers webhooks for 5 s more, while the cluster learns of it.
      terminationGracePeriodSeconds: 15
      nodeSelector: { kubernetes.io/os: linux }
      # Preferred, not required: on a cluster of one node both run there.
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector: { matchLabels: { app: metallb, component: controller } }
      securityContext: { runAsNonRoot: true, runAsUser: 65534, fsGroup: 65534 }
      containers:
        - name: controller
          image: metallb-ts/controller:dev
          args: [--port=9120, --log-level=info]
          env:
            - { name: METALLB_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: METALLB_ML_SECRET_NAME, value: memberlist }
            - { name: METALLB_DEPLOYMENT, value: controller }
          ports:
            - { name: metricshttps, containerPort: 9120 }
            - { name: webhook-server, containerPort: 9443 }
          livenessProbe:
            httpGet: { path: /healthz, port: 17472 }
            initialDelaySeconds: 10
            periodSeconds: 10
          readinessProbe:
            httpGet: { path: /readyz, port: 17472 }
            periodSeconds: 1
            timeoutSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [all] }
            readOnlyRootFilesystem: true
          volumeMounts:
            - { name: cert, mountPath: /tmp/k8s-webhook-server/serving-certs, readOnly: true }
      volumes:
        - { name: cert, secret: { secretName: metallb-webhook-cert, defaultMode: 420 } }
---
# Draining nodes leaves one controller running at any time.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: { name: controller, namespace: metallb-system, labels: { app: metallb } }
spec:
  maxUnavailable: 1
  selector: { matchLabels: { app: metallb, component: controller } }
