# It is named before the question, and only once. No password is shown.
args: --set speaker.loglevel=debug --set configuration.bgpPeers.tor.password=hunter2 --set speaker.logLevel=info
parts: [own-release]
comments: ['The value speaker.loglevel has no effect. Did you mean speaker.logLevel?']
