- metadata:
    name: metallbctl-test
    labels:
      app.kubernetes.io/name: metallbctl-test
  spec:
    parallelism: 0
    activeDeadlineSeconds: 120
    ttlSecondsAfterFinished: 0
    template:
      spec:
        nodeName: n1
        tolerations:
          - operator: Exists
        containers:
          - name: server
            image: speaker
            imagePullPolicy: IfNotPresent
            command:
              - /usr/bin/node
              - --eval
              - >-
                const answer = (request, response) =>
                response.end(process.env.NODE_NAME + '\n')

                http.createServer({ keepAliveTimeout: 0 }, answer).listen(8080)
            env:
              - name: NODE_NAME
                valueFrom:
                  fieldRef:
                    fieldPath: spec.nodeName
            readinessProbe:
              tcpSocket:
                port: 8080
              periodSeconds: 1
              timeoutSeconds: 5
            resources:
              requests:
                cpu: 10m
                memory: 32Mi
              limits:
                cpu: 500m
                memory: 128Mi
            securityContext:
              allowPrivilegeEscalation: false
              capabilities:
                drop:
                  - ALL
              readOnlyRootFilesystem: true
              runAsNonRoot: true
              runAsUser: 65534
              seccompProfile:
                type: RuntimeDefault
        automountServiceAccountToken: false
        restartPolicy: Never
        terminationGracePeriodSeconds: 0
- metadata:
    name: metallbctl-test
    labels:
      app.kubernetes.io/name: metallbctl-test
    annotations:
      metallb.io/address-pool: lan
    ownerReferences:
      - apiVersion: batch/v1
        kind: Job
        name: metallbctl-test
        uid: UID_OF_THE_JOB
  spec:
    type: LoadBalancer
    loadBalancerClass: example.com/lb
    externalTrafficPolicy: Local
    allocateLoadBalancerNodePorts: false
    ipFamilies:
      - IPv4
    selector:
      metallbctl-test-endpoint: "true"
    ports:
      - port: 80
        targetPort: 8080
- metadata:
    name: metallbctl-test-1
    labels:
      app.kubernetes.io/name: metallbctl-test
    ownerReferences:
      - apiVersion: batch/v1
        kind: Job
        name: metallbctl-test
        uid: UID_OF_THE_JOB
  spec:
    nodeName: n1
    tolerations:
      - operator: Exists
    containers:
      - name: server
        image: speaker
        imagePullPolicy: IfNotPresent
        command:
          - /usr/bin/node
          - --eval
          - >-
            const answer = (request, response) =>
            response.end(process.env.NODE_NAME + '\n')

            http.createServer({ keepAliveTimeout: 0 }, answer).listen(8080)
        env:
          - name: NODE_NAME
            valueFrom:
              fieldRef:
                fieldPath: spec.nodeName
        readinessProbe:
          tcpSocket:
            port: 8080
          periodSeconds: 1
          timeoutSeconds: 5
        resources:
          requests:
            cpu: 10m
            memory: 32Mi
          limits:
            cpu: 500m
            memory: 128Mi
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
              - ALL
          readOnlyRootFilesystem: true
          runAsNonRoot: true
          runAsUser: 65534
          seccompProfile:
            type: RuntimeDefault
    automountServiceAccountToken: false
    restartPolicy: Never
    terminationGracePeriodSeconds: 0
