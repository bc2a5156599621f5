base: from-files
cluster services near spec externalIPs: [192.168.10.200]
