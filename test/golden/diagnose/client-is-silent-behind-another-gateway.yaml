base: client-replies-to-nobody
probes answers * reach 0 gateway: 192.168.10.66
probes answers * reach 0 defaultGateway: 192.168.10.1
