base: frr-k8s-refuses-its-configuration
cluster snapshot peers tor spec password: null
cluster snapshot peers tor spec passwordSecret: { name: pw }
answers views * sessions 0 why: >-
  frr-k8s refuses the configuration of the node: failed: failed to process neighbor 192.168.10.1 for router 64512-:
  secret type mismatch on "metallb-system"/"pw", type "kubernetes.io/basic-auth" is expected
