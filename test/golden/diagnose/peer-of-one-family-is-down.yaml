base: one-peer-for-each-family
answers views * sessions 1: { peer: tor6, state: active, why: connect ECONNREFUSED, cause: connectionRefused, notSent: [] }
