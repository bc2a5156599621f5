base: pod-answers-only-its-own-node
clues backends web-3 policies: [default-deny]
