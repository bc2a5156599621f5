base: healthy-layer2
answers views node1 failedProbes: [{ node: node2, answersByTcp: true }]
answers views node2 failedProbes: [{ node: node1, answersByTcp: true }, { node: node3, answersByTcp: true }]
answers views node3 failedProbes: [{ node: node2, answersByTcp: true }]
