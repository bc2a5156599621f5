# With policy Local and BGP the missing Pod is still the cause.
base: from-files
about: service default/routed-near
cluster services routed-near spec selector: { app.kubernetes.io/name: web }
cluster endpointSlices routed-near-nbzrv endpoints: []
cluster backends: []
clues: { nearestPod: { name: web-1, labels: { app: web, tier: front } } }
