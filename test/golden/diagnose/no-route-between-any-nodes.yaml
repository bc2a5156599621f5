base: owner-and-others-do-not-reach-each-other
probes answers node1 connections 4: { address: 10.244.3.2, port: 8080, to: endpoint, on: node3, isOpen: false, why: no route }
probes answers node3 connections 2: { address: 10.244.1.2, port: 8080, to: endpoint, on: node1, isOpen: false, why: no route }
