base: client-answers-every-node
probes answers node2 reach 0 answersPing: false
