base: no-pool-at-all
cluster misplaced:
  namespace: metallb-system
  objects: [{ apiVersion: metallb.io/v1beta1, kind: IPAddressPool, metadata: { name: lan, namespace: networking } }]
