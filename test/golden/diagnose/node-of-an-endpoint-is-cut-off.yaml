# Kubernetes has not noticed it yet.
base: healthy-layer2
answers views node3: null
answers views * speaker members: [node1, node2]
answers silent: [{ node: node3, error: Opening handshake has timed out, isUnreachable: true }]
probes answers node3: null
probes answers * connections 4:
  { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: false, why: no answer, isRefused: false, answersPing: false }
probes traced: null
