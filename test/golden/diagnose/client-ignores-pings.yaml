base: client-answers-every-node
probes answers * reach 0 answersPing: false
