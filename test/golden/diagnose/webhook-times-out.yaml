# The controller's node is well, so it is not blamed.
base: healthy-layer2
cluster pods controller-0 spec nodeName: node3
cluster webhookTrouble: 'failed to call webhook: Post "https://metallb-webhook-service.metallb-system.svc:443/validate?timeout=10s": context deadline exceeded'
