base: link-prefix-is-withdrawn
cluster configurationStates * metadata annotations:
  metallb.io/link-prefixes: '{"eth0":{"atMs":1767225600000,"isComplete":true,"prefixes":[{"prefix":"2001:db8:1::/64","router":"fe80::1","isAdvertised":true,"sinceMs":1767225600000,"validUntilMs":1767229200000}]}}'
cluster configurationStates speaker-node1 metadata annotations:
  metallb.io/link-prefixes: '{"eth0":{"atMs":1767225600000,"isComplete":true,"prefixes":[{"prefix":"2001:db8:2::/64","router":"fe80::1","isAdvertised":true,"sinceMs":1767225600000,"validUntilMs":1767229200000}]}}'
