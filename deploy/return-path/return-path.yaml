# Not a container of the speaker's pod, so that the rules stay while a speaker is replaced.
apiVersion: apps/v1
kind: DaemonSet
metadata: { name: return-path, namespace: metallb-system, labels: { app: metallb, component: return-path } }
spec:
  selector: { matchLabels: { app: metallb, component: return-path } }
  template:
    metadata:
      annotations: { prometheus.io/port: '9122', prometheus.io/scheme: https, prometheus.io/scrape: 'true' }
      labels: { app: metallb, component: return-path }
    spec:
      serviceAccountName: return-path
      hostNetwork: true
      terminationGracePeriodSeconds: 30
      nodeSelector: { kubernetes.io/os: linux }
      tolerations:
        - { key: node-role.kubernetes.io/master, operator: Exists, effect: NoSchedule }
        - { key: node-role.kubernetes.io/control-plane, operator: Exists, effect: NoSchedule }
      containers:
        - name: return-path
          image: metallb-ts/speaker:dev
          command: [/return-path]
          args: [--port=9122, --log-level=info]
          env:
            - { name: METALLB_NODE_NAME, valueFrom: { fieldRef: { fieldPath: spec.nodeName } } }
            - { name: METALLB_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
          ports:
            - { name: metricshttps, containerPort: 9122 }
          livenessProbe:
            httpGet: { path: /healthz, port: 17474, host: 127.0.0.1 }
            initialDelaySeconds: 10
            timeoutSeconds: 10
          readinessProbe:
            httpGet: { path: /readyz, port: 17474, host: 127.0.0.1 }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL], add: [NET_ADMIN] }
            readOnlyRootFilesystem: true
