base: from-files
cluster snapshot l2Advertisements lan spec serviceSelectors: [{ matchLabels: { expose: lan } }]
cluster services web metadata labels: { expose: "true" }
