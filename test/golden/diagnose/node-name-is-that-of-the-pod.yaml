base: healthy-layer2
cluster pods speaker-node1 spec containers speaker env:
  - { name: METALLB_NODE_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }
