base: another-proxy-forwards-the-service
probes answers * connections 0: { address: 192.168.10.200, port: 80, to: address, isOpen: false, why: no answer }
probes traced: null
