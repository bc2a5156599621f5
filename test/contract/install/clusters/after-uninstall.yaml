# The Service still has an address of a removed installation.
args: --addresses 192.0.2.240/29
parts: [node, service, chart-with-pool]
