base: the-dns-server-answers-nobody
clues slowApiServerMs: 3500
probes unfinished: [{ node: node1, error: no answer within 10000 ms, isUnreachable: true }]
