# It must not say that the Service has no endpoint.
base: user-may-not-ask-speakers
cluster endpointSlices: []
cluster unread: [endpointslices]
