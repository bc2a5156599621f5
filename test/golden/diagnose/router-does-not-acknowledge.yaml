# A router with TTL security may let the handshake and the OPEN pass, and then drop all segments.
base: healthy-bgp
answers views * sessions 0 cause: unacknowledged
