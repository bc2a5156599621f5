base: healthy-layer2
cluster otherInstallations: [metallb]
