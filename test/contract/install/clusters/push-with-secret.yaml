# An archive goes to a registry that wants a login.
args: --addresses 192.0.2.240/29 --registry mirror.example.com --pull-secret --images ARCHIVE
parts: [node, chart-with-pool]
