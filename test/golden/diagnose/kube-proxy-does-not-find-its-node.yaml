base: kube-proxy-has-another-node-name
probes answers node2 proxyProblem: { why: "kube-proxy says that its Node is being deleted, or does not find it", isAbsent: false }
