base: owner-and-others-do-not-reach-each-other
probes answers node2 connections 2 answersPing: true
