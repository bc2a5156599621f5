base: no-speaker-pod
clues placement: { nodeSelector: { kubernetes.io/os: linux, edge: "true" } }
