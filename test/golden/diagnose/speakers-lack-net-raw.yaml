base: healthy-layer2
cluster pods * spec containers * securityContext: { capabilities: { drop: [ALL] } }
probes answers: []
probes attempts: []
probes silent: [{ node: node1, error: HTTP status 500 }]
probes traced: null
