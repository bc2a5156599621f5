# The NOTIFICATION counts, not the time-outs after it.
base: healthy-bgp
answers views * sessions:
  - peer: tor
    state: connect
    why: "the peer did not answer in time; before that: got BGP notification code 0x0206 (Unacceptable Hold Time)"
    cause: badHoldTime
    notification: got BGP notification code 0x0206 (Unacceptable Hold Time)
    notSent: []
