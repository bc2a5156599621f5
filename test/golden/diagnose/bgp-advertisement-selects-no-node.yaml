base: from-files
about: service default/routed
cluster snapshot bgpAdvertisements routed spec nodeSelectors: [{ matchLabels: { rack: a } }]
