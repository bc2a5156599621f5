# A Service for each protocol is usual where they share an address.
base: service-lacks-the-udp-port-of-its-pods
cluster services routed spec ports: [{ protocol: UDP, port: 80, targetPort: 8080 }]
cluster endpointSlices routed-ipv4 ports: [{ name: "", port: 8080, protocol: UDP }]
