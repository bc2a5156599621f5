base: healthy-layer2
cluster lateLease: { metadata: { name: controller }, spec: { renewTime: "2026-01-01T00:00:00Z" } }
