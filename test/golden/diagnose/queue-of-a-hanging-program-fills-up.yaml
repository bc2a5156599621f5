base: pod-has-no-default-route
probes answers * connections 4: { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: true }
probes answers * connections 1: { address: 10.96.0.11, port: 80, to: clusterIP, isOpen: true }
