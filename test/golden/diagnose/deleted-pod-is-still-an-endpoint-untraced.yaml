# No speaker has a trace. The long test packet has gone to the dead endpoint.
base: deleted-pod-is-still-an-endpoint
probes traced: null
