# It could not be found out whether the requests arrive.
base: arp-replies-are-lost
probes arrived: null
