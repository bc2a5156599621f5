base: ready-pod-is-no-endpoint
cluster services web spec selector: null
