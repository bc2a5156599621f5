# The Pods declare the port.
base: healthy-layer2
probes answers * connections 2 isOpen: false
probes answers * connections 3 isOpen: false
probes answers * connections 4 isOpen: false
probes answers * connections * why: connection refused
