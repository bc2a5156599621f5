base: healthy-config
cluster snapshot l2Advertisements lan spec ipAddressPools: [lan, six, blue]
