# As a real API server writes a slice without endpoints.
base: the-selector-matches-no-pod
cluster endpointSlices lonely-fzvq8:
  metadata: { name: lonely-fzvq8, namespace: default, labels: { kubernetes.io/service-name: lonely } }
  addressType: IPv4
  endpoints: null
  ports: null
