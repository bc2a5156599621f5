# frr-k8s reports no NOTIFICATION, so the router's reason is not known.
base: frr-k8s-is-silent-and-the-router-refuses
answers views * sessions 0: { peer: tor, address: 192.168.10.1, state: idle, mayBeOld: true, notSent: [] }
