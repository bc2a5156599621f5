base: healthy-layer2
answers views node3 speaker notForwarding:
  code: nodeNotForwarding
  message: node node3 takes no addresses, because the rules that keep connections are not in place yet
  fix: wait 30 s at most; see that the node agent runs on the node
