# Upstream admits every Service to this pool, and we admit none.
parts: [former]
edits:
  IPAddressPool lan:
    - { op: add, path: /spec/serviceAllocation, value: { namespaceSelectors: [{ matchLabels: { team: absent } }] } }
