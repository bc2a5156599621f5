base: no-host-has-the-address-of-the-peer
probes answers * reach 0 gateway: 192.168.10.99
