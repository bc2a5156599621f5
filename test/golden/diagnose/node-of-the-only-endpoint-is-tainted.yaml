base: only-endpoint-is-on-node3
cluster pods speaker-node3: null
cluster snapshot nodes node3 spec taints: [{ key: dedicated, value: db, effect: NoSchedule }]
