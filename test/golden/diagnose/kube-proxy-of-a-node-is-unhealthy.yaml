base: healthy-node
states node2 speaker notForwarding: { code: nodeNotForwarding, message: kube-proxy on node node2 is not healthy }
