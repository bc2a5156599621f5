# The role view reads nothing of MetalLB, and no Nodes.
base: healthy-layer2
cluster unread: [bfdprofiles, bgpadvertisements, bgppeers, communities, configurationstates, ipaddresspools, l2advertisements, nodes, pods, servicel2statuses]
cluster snapshot: {}
cluster pods: null
cluster configurationStates: null
cluster l2Statuses: []
answers views: []
probes: { answers: [], silent: [] }
states: []
