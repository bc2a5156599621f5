# The user may read all objects, but not forward ports.
base: from-files
isLive: true
answers silent:
  - { node: node1, error: cannot create resource "pods/portforward" }
  - { node: node2, error: cannot create resource "pods/portforward" }
  - { node: node3, error: cannot create resource "pods/portforward" }
probes: { answers: [], silent: [] }
