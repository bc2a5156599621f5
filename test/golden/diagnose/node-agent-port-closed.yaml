base: healthy-layer2
cluster pods return-path-node2:
  metadata: { namespace: metallb-system, name: return-path-node2, labels: { component: return-path } }
  spec: { nodeName: node2 }
  status: { phase: Running }
cluster configurationStates speaker-node2 metadata annotations metallb.io/node-agent-problems: >-
  [{"feature":"keepConnections","code":"portBlocked",
  "message":"connections are not kept on eth0 (ipv4): the node's firewall drops UDP port 7948"}]
