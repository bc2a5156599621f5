# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: v1
kind: Secret
metadata:
  name: frr-k8s-webhook-server-cert
  namespace: metallb-system
  labels:
    app: frr-k8s
---
apiVersion: v1
kind: Service
metadata:
  name: frr-k8s-webhook-service
  namespace: metallb-system
  labels:
    app: frr-k8s
spec:
  selector:
    control-plane: statuscleaner
  ports:
    - port: 443
      targetPort: webhook
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: frr-k8s-statuscleaner
  namespace: metallb-system
  labels:
    app: frr-k8s
    control-plane: statuscleaner
spec:
  strategy:
    type: RollingUpdate
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
  selector:
    matchLabels:
      control-plane: statuscleaner
  template:
    metadata:
      annotations:
        kubectl.kubernetes.io/default-container: frr-k8s-webhook-server
      labels:
        app: frr-k8s-webhook-server
        app.kubernetes.io/component: statuscleaner
        control-plane: statuscleaner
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
      terminationGracePeriodSeconds: 10
      containers:
        - name: frr-k8s-statuscleaner
          image: quay.io/metallb/frr-k8s:v0.0.27
          command:
            - /statuscleaner
          args:
            - --log-level=info
            - --namespace=$(NAMESPACE)
          env:
            - name: NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
          ports:
            - name: webhook
              containerPort: 19443
          livenessProbe:
            httpGet:
              path: /healthz
              port: webhook
              scheme: HTTPS
            initialDelaySeconds: 15
            periodSeconds: 20
          readinessProbe:
            httpGet:
              path: /healthz
              port: webhook
              scheme: HTTPS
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
            - name: cert
              mountPath: /tmp/k8s-webhook-server/serving-certs
              readOnly: true
          imagePullPolicy: IfNotPresent
      volumes:
        - name: cert
          secret:
            secretName: frr-k8s-webhook-server-cert
            defaultMode: 420
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  name: frr-k8s-validating-webhook-configuration
  labels:
    app: frr-k8s
webhooks:
  - name: frrconfigurationsvalidationwebhook.metallb.io
    admissionReviewVersions:
      - v1
    clientConfig:
      service:
        name: frr-k8s-webhook-service
        namespace: metallb-system
        path: /validate-frrk8s-metallb-io-v1beta1-frrconfiguration
    failurePolicy: Fail
    rules:
      - apiGroups:
          - frrk8s.metallb.io
        apiVersions:
          - v1beta1
        operations:
          - CREATE
          - UPDATE
        resources:
          - frrconfigurations
    sideEffects: None
