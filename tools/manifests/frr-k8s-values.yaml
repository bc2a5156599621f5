# The values that bring the chart's frr-k8s closest to that of upstream's manifests. frr-k8s.ts has the other differences.
frr-k8s:
  fullnameOverride: frr-k8s
  frrk8s:
    serviceAccount:
      name: frr-k8s-daemon
    resources:
      limits: { cpu: 500m, memory: 128Mi }
      requests: { cpu: 10m, memory: 64Mi }
    affinity:
      nodeAffinity:
        requiredDuringSchedulingIgnoredDuringExecution:
          nodeSelectorTerms:
            - matchExpressions:
                - { key: kubernetes.io/arch, operator: In, values: [amd64, arm64, ppc64le, riscv64, s390x] }
                - { key: kubernetes.io/os, operator: In, values: [linux] }
  prometheus:
    serviceMonitor:
      enabled: true
      jobLabel: control-plane
      interval: 30s
      # The names that MetalLB gives these metrics in other modes.
      metricRelabelings:
        - { sourceLabels: [__name__], regex: frrk8s_bgp_(.*), targetLabel: __name__, replacement: metallb_bgp_$1 }
        - { sourceLabels: [__name__], regex: frrk8s_bfd_(.*), targetLabel: __name__, replacement: metallb_bfd_$1 }
