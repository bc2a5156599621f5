base: speakers-reach-each-other-only-by-tcp
answers views node1 failedProbes: [{ node: node2, answersByTcp: false }]
answers views node3 failedProbes: [{ node: node2, answersByTcp: false }]
