base: frr-k8s-does-not-tolerate-a-taint
cluster pods speaker-node1 spec containers speaker env:
  - { name: METALLB_BGP_TYPE, value: frr-k8s }
  - { name: FRRK8S_NAMESPACE, value: frr-k8s-system }
cluster snapshot nodes node3 spec taints: null
answers views * sessions: [{ peer: tor, state: unknown, why: the speaker cannot read the BGPSessionStates of frr-k8s, notSent: [] }]
