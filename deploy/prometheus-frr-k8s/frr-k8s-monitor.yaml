# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: frr-k8s-metrics-monitor
  namespace: metallb-system
  labels:
    app: frr-k8s
spec:
  jobLabel: control-plane
  namespaceSelector:
    matchNames:
      - metallb-system
  selector:
    matchLabels:
      control-plane: frr-k8s
  endpoints:
    - port: metricshttps
      scheme: https
      honorLabels: true
      bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      interval: 30s
      tlsConfig:
        insecureSkipVerify: true
      metricRelabelings:
        - regex: frrk8s_bgp_(.*)
          replacement: metallb_bgp_$1
          sourceLabels:
            - __name__
          targetLabel: __name__
        - regex: frrk8s_bfd_(.*)
          replacement: metallb_bfd_$1
          sourceLabels:
            - __name__
          targetLabel: __name__
    - port: frrmetricshttps
      scheme: https
      honorLabels: true
      bearerTokenFile: /var/run/secrets/kubernetes.io/serviceaccount/token
      interval: 30s
      tlsConfig:
        insecureSkipVerify: true
      metricRelabelings:
        - regex: frrk8s_bgp_(.*)
          replacement: metallb_bgp_$1
          sourceLabels:
            - __name__
          targetLabel: __name__
        - regex: frrk8s_bfd_(.*)
          replacement: metallb_bfd_$1
          sourceLabels:
            - __name__
          targetLabel: __name__
