# Another installation is taken over only with --switch.
args: --addresses 192.0.2.240/29
parts: [former-release]
