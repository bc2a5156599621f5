additionalArguments:
  - --serversTransport.forwardingTimeouts.dialTimeout=500ms
  - --providers.file.filename=/config/retry.yaml
  - --entryPoints.web.http.middlewares=retry@file
  - --providers.providersThrottleDuration=200ms
volumes:
  - { type: configMap, name: traefik-retry, mountPath: /config }
