# No speaker answers the user, but the owner has written its status.
base: user-may-not-ask-speakers
cluster l2Statuses: [{ metadata: { name: l2 }, status: { node: node2, serviceName: web, serviceNamespace: default } }]
