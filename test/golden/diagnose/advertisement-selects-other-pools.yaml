base: from-files
cluster snapshot l2Advertisements lan spec: { ipAddressPoolSelectors: [{ matchLabels: { zone: dmz } }] }
cluster snapshot pools lan metadata labels: { zone: office }
