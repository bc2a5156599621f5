# A mesh adds its proxy to every Pod of the namespace.
args: --switch --addresses 192.0.2.240/29
parts: [former-release, chart-with-pool]
admission: { sidecar: { name: istio-proxy } }
