# The Service's port has no protocol, so it is TCP. Every test passes.
base: healthy-lab
clues backends web-1 ports: [{ containerPort: 8080 }, { containerPort: 8080, protocol: UDP }]
