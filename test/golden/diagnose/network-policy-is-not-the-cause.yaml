# The Pod answers one of the other nodes.
base: network-policy-keeps-nodes-out
probes answers node1 connections 4 isOpen: true
