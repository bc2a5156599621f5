# Long after a switch, on a node that runs these images: no Pod imports them, and the history stays.
args: --addresses 192.0.2.240/29 --images ARCHIVE
parts: [former-release, chart-with-pool]
edits:
  Pod speaker-1: [{ op: replace, path: /spec/containers/0/image, value: 'metallb.invalid/speaker:1.2.3-deploy.abc' }]
history:
  - { revision: 1, status: superseded, chart: metallb-0.15.2, values: {} }
  - revision: 12
    status: deployed
    chart: metallb-1.2.3
    values:
      highAvailability: false
      controller: { image: { repository: metallb.invalid/controller, tag: 1.2.3-deploy.abc } }
