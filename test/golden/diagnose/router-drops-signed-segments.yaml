base: router-is-silent
answers views * sessions 0 why: >-
  the peer did not answer in time, maybe the passwords differ, the router does not know this node, or the port is filtered
