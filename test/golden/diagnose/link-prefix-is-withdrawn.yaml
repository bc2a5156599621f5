base: healthy-config
states: []
cluster snapshot pools p:
  apiVersion: metallb.io/v1beta1
  kind: IPAddressPool
  metadata:
    name: p
    namespace: metallb-system
    annotations:
      metallb.io/prefix-from-interface: eth0
  spec:
    addresses:
      - ::1000-::1fff
  status:
    assignedIPv4: 0
    assignedIPv6: 0
    availableIPv4: 0
    availableIPv6: 0
    linkPrefix:
      current:
        prefix: 2001:db8:1::/64
        since: 2025-12-31T00:00:00Z
        validUntil: 2026-01-02T00:00:00Z
      routers:
        - fe80::1
cluster snapshot l2Advertisements lan spec ipAddressPools: [lan, six, p]
cluster configurationStates * metadata annotations:
  metallb.io/link-prefixes: '{"eth0":{"atMs":1767225600000,"isComplete":true,"prefixes":[]}}'
