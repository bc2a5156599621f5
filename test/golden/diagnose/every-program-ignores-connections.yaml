base: program-is-stopped
probes answers * connections 2 isIgnored: true
probes answers * connections 3 isIgnored: true
