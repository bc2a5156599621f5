# With --passive. A Pod may listen on a port that it does not declare.
base: healthy-lab
probes: null
cluster services web spec ports: [{ protocol: TCP, port: 80, targetPort: 80 }]
cluster endpointSlices web-ipv4 ports: [{ name: "", port: 80, protocol: TCP }]
