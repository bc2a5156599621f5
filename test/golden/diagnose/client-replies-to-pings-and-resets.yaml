base: client-replies-to-pings-and-sends-no-reset
probes traced * fates * abort: { node: node2, isForwarded: true }
