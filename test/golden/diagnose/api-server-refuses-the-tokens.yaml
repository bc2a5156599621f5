# The values are those of a real cluster, two minutes after it got a new key for its tokens.
base: healthy-layer2
cluster pods * status conditions: [{ type: Ready, status: 'False', lastTransitionTime: '2027-01-04T04:16:07Z' }]
cluster pods * status containerStatuses 0 ready: false
cluster pods * status containerStatuses 0 state: { running: { startedAt: '2027-01-04T04:14:01Z' } }
cluster pods * metadata ownerReferences: [{ kind: DaemonSet, name: speaker }]
cluster pods controller-0 metadata ownerReferences: [{ kind: ReplicaSet, name: controller-6c8c4b6bc }]
cluster pods controller-0 metadata labels pod-template-hash: 6c8c4b6bc
answers views: []
answers silent:
  - { node: node1, error: &unchecked 'HTTP status 500: it cannot check your permissions with the API server' }
  - { node: node2, error: *unchecked }
  - { node: node3, error: *unchecked }
probes: { answers: [], silent: [] }
clues logs:
  controller-0: &refused [{ msg: list or watch failed for services, error: 'GET /api/v1/services: Unauthorized' }]
  speaker-node1: *refused
  speaker-node2: *refused
