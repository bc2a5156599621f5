# The webhook does not keep clients from the Service.
base: one-endpoint-refuses
cluster webhookTrouble: "failed to call webhook: context deadline exceeded"
