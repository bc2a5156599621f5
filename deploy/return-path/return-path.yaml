# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: return-path
  namespace: metallb-system
  labels:
    app: metallb
    component: return-path
spec:
  selector:
    matchLabels:
      app: metallb
      component: return-path
  template:
    metadata:
      annotations:
        prometheus.io/port: '9122'
        prometheus.io/scheme: https
        prometheus.io/scrape: 'true'
      labels:
        app: metallb
        component: return-path
    spec:
      nodeSelector:
        kubernetes.io/os: linux
      hostNetwork: true
      tolerations:
        - key: node-role.kubernetes.io/master
          operator: Exists
          effect: NoSchedule
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      serviceAccountName: return-path
      terminationGracePeriodSeconds: 30
      containers:
        - name: return-path
          image: placeholder.invalid/metallb-ts/speaker:0.10.0
          command:
            - /return-path
          args:
            - --port=9122
            - --log-level=info
            - --health-probe-port=17474
            - --mark-mask=0x7c
            - --first-table=7900
            - --rule-priority=90
          env:
            - name: METALLB_NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: METALLB_POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          ports:
            - name: metricshttps
              containerPort: 9122
          livenessProbe:
            httpGet:
              path: /healthz
              port: 17474
              host: 127.0.0.1
            initialDelaySeconds: 10
            timeoutSeconds: 10
            periodSeconds: 20
            failureThreshold: 2
          readinessProbe:
            httpGet:
              path: /readyz
              port: 17474
              host: 127.0.0.1
          resources:
            limits:
              memory: 2Gi
            requests:
              memory: '0'
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
              add:
                - NET_ADMIN
            readOnlyRootFilesystem: true
