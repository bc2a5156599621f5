# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: speaker
  namespace: metallb-system
spec:
  template:
    spec:
      shareProcessNamespace: true
      initContainers:
        - name: cp-frr-files
          image: quay.io/frrouting/frr:10.5.3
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
          image: placeholder.invalid/metallb-ts/speaker:0.10.0
          command:
            - /cp-tool
            - /frr-reloader.sh
            - /etc/frr_reloader/frr-reloader.sh
          volumeMounts:
            - name: reloader
              mountPath: /etc/frr_reloader
        - name: cp-metrics
          image: placeholder.invalid/metallb-ts/speaker:0.10.0
          command:
            - /cp-tool
            - /frr-metrics
            - /etc/frr_metrics/frr-metrics
          volumeMounts:
            - name: metrics
              mountPath: /etc/frr_metrics
      containers:
        - name: speaker
          env:
            - name: METALLB_BGP_TYPE
              value: frr
            - name: FRR_CONFIG_FILE
              value: /etc/frr_reloader/frr.conf
            - name: FRR_RELOADER_PID_FILE
              value: /etc/frr_reloader/reloader.pid
          volumeMounts:
            - name: reloader
              mountPath: /etc/frr_reloader
        - name: frr
          image: quay.io/frrouting/frr:10.5.3
          command:
            - /sbin/tini
            - --
            - /usr/lib/frr/docker-start
          env:
            - name: TINI_SUBREAPER
              value: 'true'
          livenessProbe:
            httpGet:
              path: /livez
              port: 9121
              scheme: HTTPS
            failureThreshold: 3
            initialDelaySeconds: 10
            periodSeconds: 10
            successThreshold: 1
            timeoutSeconds: 10
          startupProbe:
            httpGet:
              path: /livez
              port: 9121
              scheme: HTTPS
            periodSeconds: 5
            failureThreshold: 30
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
            - name: frr-tmp
              mountPath: /var/tmp/frr
            - name: frr-lib
              mountPath: /var/lib/frr
        - name: reloader
          image: quay.io/frrouting/frr:10.5.3
          command:
            - /etc/frr_reloader/frr-reloader.sh
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: frr-sockets
              mountPath: /var/run/frr
            - name: frr-conf
              mountPath: /etc/frr
            - name: reloader
              mountPath: /etc/frr_reloader
            - name: frr-log
              mountPath: /var/log/frr
        - name: frr-metrics
          image: quay.io/frrouting/frr:10.5.3
          command:
            - /etc/frr_metrics/frr-metrics
          args:
            - --metrics-port=9121
          env:
            - name: VTYSH_HISTFILE
              value: /dev/null
          ports:
            - name: frrmetricshttps
              containerPort: 9121
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
          volumeMounts:
            - name: frr-sockets
              mountPath: /var/run/frr
            - name: frr-conf
              mountPath: /etc/frr
            - name: metrics
              mountPath: /etc/frr_metrics
      volumes:
        - name: frr-startup
          configMap:
            name: frr-startup
        - name: frr-sockets
          emptyDir: {}
        - name: frr-conf
          emptyDir: {}
        - name: reloader
          emptyDir: {}
        - name: metrics
          emptyDir: {}
        - name: frr-tmp
          emptyDir: {}
        - name: frr-lib
          emptyDir: {}
        - name: frr-log
          emptyDir: {}
