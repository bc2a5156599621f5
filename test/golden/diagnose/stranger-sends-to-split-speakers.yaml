# The stranger's key is not why the speakers do not see each other.
base: speakers-are-split
answers views node1 refusedPackets: [{ protocol: memberlist, code: BAD_KEY, from: 192.168.10.99 }]
