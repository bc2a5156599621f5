# Our chart, rendered with --addresses 192.0.2.240/29.
parts: [chart]
renderedEdits:
  Secret metallb-helm-configuration:
    - op: replace
      path: /entries
      value:
        - apiVersion: metallb.io/v1beta1
          kind: IPAddressPool
          metadata: { name: default, namespace: metallb-system }
          spec: { addresses: [192.0.2.240/29] }
        - { apiVersion: metallb.io/v1beta1, kind: L2Advertisement, metadata: { name: default, namespace: metallb-system } }
rendered:
  - { kind: ServiceAccount, metadata: { name: configure } }
  - kind: Job
    metadata: { name: configure, annotations: { helm.sh/hook: 'post-install,post-upgrade' } }
    spec:
      template:
        spec:
          serviceAccountName: configure
          containers: [{ name: configure, image: controller, args: [--namespace=metallb-system] }]
