# Helm fails in a switch, so the status and the way back follow.
args: --switch
parts: [former-release, chart]
upgradeFailure: 'Error: UPGRADE FAILED: context deadline exceeded'
