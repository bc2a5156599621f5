base: from-files
cluster services web metadata annotations: { kube-vip.io/loadbalancerIPs: 192.168.10.50 }
