# No packet was seen to leave untranslated. A ping to the address has the same effect while a firewall drops them.
base: owner-does-not-track-the-port
probes traced * fates 0 isInferred: true
