base: router-does-not-forward-for-a-client
cluster snapshot bgpAdvertisements 0 spec communities: ['65535:666']
