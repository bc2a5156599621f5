# The history keeps the way back.
args: --switch
parts: [former-release, chart]
