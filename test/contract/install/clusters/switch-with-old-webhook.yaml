# MicroK8s's add-on has the webhooks under another name.
args: --switch
parts: [former]
objects:
  - kind: ValidatingWebhookConfiguration
    metadata: { name: validating-webhook-configuration }
    webhooks:
      - clientConfig: { service: { namespace: metallb-system, path: /validate-metallb-io-v1beta1-ipaddresspool } }
