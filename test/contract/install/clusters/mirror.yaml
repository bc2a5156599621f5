# A change of a value keeps the images of the user's mirror.
args: --set speaker.logLevel=debug
parts: [former-release, chart]
history:
  - revision: 1
    status: deployed
    chart: metallb-1.2.3
    values:
      highAvailability: false
      controller: { image: { repository: mirror.example.com/controller, tag: 1.2.3 } }
