# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: frr-k8s-daemon
  namespace: metallb-system
  labels:
    app: frr-k8s
    control-plane: frr-k8s
spec:
  updateStrategy:
    type: RollingUpdate
  selector:
    matchLabels:
      control-plane: frr-k8s
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: frr-k8s
      labels:
        app: frr-k8s
        app.kubernetes.io/component: frr-k8s
        control-plane: frr-k8s
    spec:
      serviceAccountName: frr-k8s-daemon
      hostNetwork: true
      tolerations:
        - key: node-role.kubernetes.io/master
          operator: Exists
          effect: NoSchedule
        - key: node-role.kubernetes.io/control-plane
          operator: Exists
          effect: NoSchedule
      affinity:
        nodeAffinity:
          requiredDuringSchedulingIgnoredDuringExecution:
            nodeSelectorTerms:
              - matchExpressions:
                  - key: kubernetes.io/arch
                    operator: In
                    values:
                      - amd64
                      - arm64
                      - ppc64le
                      - riscv64
                      - s390x
                  - key: kubernetes.io/os
                    operator: In
                    values:
                      - linux
      terminationGracePeriodSeconds: 10
      shareProcessNamespace: true
      initContainers:
        - name: cp-frr-files
          image: quay.io/frrouting/frr:10.6.2
          command:
            - /bin/sh
            - -c
            - cp -rLf /tmp/frr/* /etc/frr/
          securityContext:
            runAsUser: 100
            runAsGroup: 101
          volumeMounts:
            - name: frr-startup
              mountPath: /tmp/frr
            - name: frr-conf
              mountPath: /etc/frr
        - name: cp-reloader
          image: quay.io/metallb/frr-k8s:v0.0.27
          command:
            - /bin/sh
            - -c
            - cp -f /frr-reloader.sh /etc/frr_reloader/
          volumeMounts:
            - name: reloader
              mountPath: /etc/frr_reloader
        - name: cp-metrics
          image: quay.io/metallb/frr-k8s:v0.0.27
          command:
            - /bin/sh
            - -c
            - cp -f /frr-metrics /etc/frr_metrics/
          volumeMounts:
            - name: metrics
              mountPath: /etc/frr_metrics
        - name: cp-frr-status
          image: quay.io/metallb/frr-k8s:v0.0.27
          command:
            - /bin/sh
            - -c
            - cp -f /frr-status /etc/frr_status/
          volumeMounts:
            - name: frr-status
              mountPath: /etc/frr_status
      containers:
        - name: controller
          image: quay.io/metallb/frr-k8s:v0.0.27
          command:
            - /frr-k8s
          args:
            - --metrics-bind-address=0.0.0.0:9140
            - --node-name=$(NODE_NAME)
            - --namespace=$(NAMESPACE)
            - --log-level=info
          env:
            - name: FRR_CONFIG_FILE
              value: /etc/frr_reloader/frr.conf
            - name: FRR_RELOADER_PID_FILE
              value: /etc/frr_reloader/reloader.pid
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - name: metricshttps
              containerPort: 9140
          livenessProbe:
            httpGet:
              host: 127.0.0.1
              path: /healthz
              port: 7572
            initialDelaySeconds: 15
            periodSeconds: 20
          readinessProbe:
            httpGet:
              host: 127.0.0.1
              path: /readyz
              port: 7572
            initialDelaySeconds: 5
            periodSeconds: 10
          resources:
            limits:
              cpu: 500m
              memory: 128Mi
            requests:
              cpu: 10m
              memory: 64Mi
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              drop:
                - ALL
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: reloader
              mountPath: /etc/frr_reloader
          imagePullPolicy: IfNotPresent
        - name: frr
          image: quay.io/frrouting/frr:10.6.2
          command:
            - /bin/sh
            - -c
            - /sbin/tini -- /usr/lib/frr/docker-start
          env:
            - name: TINI_SUBREAPER
              value: 'true'
          livenessProbe:
            httpGet:
              path: /livez
              port: 9141
              scheme: HTTPS
              host: 127.0.0.1
            failureThreshold: 3
            periodSeconds: 5
          startupProbe:
            httpGet:
              path: /livez
              port: 9141
              scheme: HTTPS
              host: 127.0.0.1
            failureThreshold: 30
            periodSeconds: 5
          securityContext:
            allowPrivilegeEscalation: false
            capabilities:
              add:
                - NET_ADMIN
                - NET_RAW
                - SYS_ADMIN
                - NET_BIND_SERVICE
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: frr-sockets
              mountPath: /var/run/frr
            - name: frr-conf
              mountPath: /etc/frr
            - name: frr-lib
              mountPath: /var/lib/frr
            - name: frr-tmp
              mountPath: /var/tmp/frr
        - name: frr-metrics
          image: quay.io/frrouting/frr:10.6.2
          command:
            - /etc/frr_metrics/frr-metrics
          args:
            - --metrics-port=9141
            - --metrics-bind-address=0.0.0.0
          ports:
            - name: frrmetricshttps
              containerPort: 9141
            - name: frr-metrics
              containerPort: 7573
          volumeMounts:
            - name: frr-sockets
              mountPath: /var/run/frr
            - name: frr-conf
              mountPath: /etc/frr
            - name: metrics
              mountPath: /etc/frr_metrics
        - name: frr-status
          image: quay.io/frrouting/frr:10.6.2
          command:
            - /etc/frr_status/frr-status
          args:
            - --node-name=$(NODE_NAME)
            - --namespace=$(NAMESPACE)
            - --pod-name=$(POD_NAME)
            - --log-level=info
          env:
            - name: NODE_NAME
              valueFrom:
                fieldRef:
                  fieldPath: spec.nodeName
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
          volumeMounts:
            - name: frr-sockets
              mountPath: /var/run/frr
            - name: frr-conf
              mountPath: /etc/frr
            - name: frr-status
              mountPath: /etc/frr_status
        - name: reloader
          image: quay.io/frrouting/frr:10.6.2
          command:
            - /etc/frr_reloader/frr-reloader.sh
          volumeMounts:
            - name: frr-sockets
              mountPath: /var/run/frr
            - name: frr-conf
              mountPath: /etc/frr
            - name: reloader
              mountPath: /etc/frr_reloader
      volumes:
        - name: frr-sockets
          emptyDir: {}
        - name: frr-startup
          configMap:
            name: frr-k8s-frr-startup
        - name: frr-conf
          emptyDir: {}
        - name: reloader
          emptyDir: {}
        - name: metrics
          emptyDir: {}
        - name: frr-status
          emptyDir: {}
        - name: frr-lib
          emptyDir: {}
        - name: frr-tmp
          emptyDir: {}
---
apiVersion: v1
kind: Service
metadata:
  name: frr-k8s-metrics-service
  namespace: metallb-system
  labels:
    app: frr-k8s
    control-plane: frr-k8s
spec:
  selector:
    control-plane: frr-k8s
  ports:
    - name: frrmetricshttps
      port: 9141
      targetPort: 9141
    - name: metricshttps
      port: 9140
      targetPort: 9140
