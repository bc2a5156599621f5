# The Service has its address from a kind that ended with 0.13.
args: --switch
parts: [former]
edits:
  IPAddressPool lan:
    - { op: replace, path: /kind, value: AddressPool }
    - { op: add, path: /spec/protocol, value: layer2 }
