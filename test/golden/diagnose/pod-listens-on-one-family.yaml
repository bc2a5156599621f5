base: one-endpoint-refuses
cluster endpointSlices six-pqtlj metadata labels kubernetes.io/service-name: web
probes answers node3 connections ipv6: { address: 'fd00:10:244:3::2', port: 8080, to: endpoint, on: node3, isOpen: true }
