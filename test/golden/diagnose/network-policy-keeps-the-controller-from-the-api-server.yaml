base: healthy-layer2
clues isolatedBy: { ingress: [], egress: [deny-all] }
clues apiServerPorts: [16443]
clues complaints controller-0: ["watch failed: connect ETIMEDOUT 10.96.0.1:443"]
