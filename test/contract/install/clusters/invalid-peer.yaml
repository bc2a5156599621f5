# The stored configuration is not valid.
args: --switch
parts: [former]
invalid: 'BGPPeer invalid: spec.bfdProfile: there is no BFDProfile absent'
