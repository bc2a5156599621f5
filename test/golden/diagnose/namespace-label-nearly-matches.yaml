base: new-service
cluster snapshot pools lan spec serviceAllocation: { serviceSelectors: [{ matchLabels: { tier: mail } }] }
cluster snapshot pools routed spec autoAssign: true
cluster snapshot pools routed spec serviceAllocation: { namespaceSelectors: [{ matchLabels: { team: payments } }] }
cluster snapshot namespaces default metadata labels team: payment
