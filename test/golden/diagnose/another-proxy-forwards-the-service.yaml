base: healthy-layer2
cluster services web metadata labels: { service.kubernetes.io/service-proxy-name: other }
