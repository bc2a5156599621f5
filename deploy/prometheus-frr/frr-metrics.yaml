# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: v1
kind: Service
metadata:
  name: speaker-monitor-service
  namespace: metallb-system
spec:
  ports:
    - name: frrmetricshttps
      port: 9121
      targetPort: frrmetricshttps
---
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: speaker-monitor
  namespace: metallb-system
spec:
  endpoints:
    - bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      port: metricshttps
      scheme: https
      honorLabels: true
      interval: 30s
      tlsConfig:
        insecureSkipVerify: true
    - bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      port: frrmetricshttps
      scheme: https
      honorLabels: true
      interval: 30s
      tlsConfig:
        insecureSkipVerify: true
