base: from-files
cluster snapshot nodes * status conditions:
  - { type: Ready, status: 'True' }
  - { type: NetworkUnavailable, status: 'True', reason: CalicoIsDown }
