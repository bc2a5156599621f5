base: pod-answers-only-its-own-node
probes answers node3 interfaces eth0 isForwarding: false
