base: healthy-layer2
cluster services web metadata annotations:
  metallb.io/loadBalancerIPs: 192.168.10.200
  metallb.universe.tf/loadBalancerIPs: 192.168.10.209
  metallb.io/ip-allocated-from-pool: lan
  metallb.universe.tf/ip-allocated-from-pool: former
