# Opening port 7946 would not help.
base: speakers-are-split
answers views node1 refusedPackets: [{ protocol: memberlist, code: BAD_KEY, from: "192.168.10.12:40122" }]
answers views node2 refusedPackets: [{ protocol: heartbeat, code: BAD_HMAC, from: 192.168.10.11 }]
