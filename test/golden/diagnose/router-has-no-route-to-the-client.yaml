base: client-replies-to-nobody
probes answers node2 reach 0 error: { from: 192.168.10.1, kind: noRoute }
