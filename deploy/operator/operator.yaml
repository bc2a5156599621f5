apiVersion: apps/v1
kind: Deployment
metadata: { name: operator, namespace: metallb-system, labels: { app: metallb, component: operator } }
spec:
  selector: { matchLabels: { app: metallb, component: operator } }
  template:
    metadata:
      labels: { app: metallb, component: operator }
    spec:
      serviceAccountName: operator
      nodeSelector: { kubernetes.io/os: linux }
      securityContext: { runAsNonRoot: true, runAsUser: 65534 }
      containers:
        - name: operator
          image: placeholder.invalid/metallb-ts/controller:0.10.0
          command: [node, /metallb/dist/metallb.js, operator]
          args: [--port=9120, --log-level=info]
          env:
            - { name: METALLB_POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
            - { name: OPERATOR_NAMESPACE, valueFrom: { fieldRef: { fieldPath: metadata.namespace } } }
            # What it installs.
            - { name: CONTROLLER_IMAGE, value: 'placeholder.invalid/metallb-ts/controller:0.10.0' }
            - { name: SPEAKER_IMAGE, value: 'placeholder.invalid/metallb-ts/speaker:0.10.0' }
          ports:
            - { name: metricshttps, containerPort: 9120 }
          livenessProbe:
            httpGet: { path: /healthz, port: 17472 }
            initialDelaySeconds: 10
            periodSeconds: 10
            timeoutSeconds: 10
          readinessProbe:
            httpGet: { path: /readyz, port: 17472 }
            periodSeconds: 10
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
            readOnlyRootFilesystem: true
