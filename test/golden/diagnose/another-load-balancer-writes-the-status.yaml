base: new-service
cluster services web status loadBalancer: { ingress: [{ ip: 192.168.10.11 }, { ip: 192.168.10.12 }] }
