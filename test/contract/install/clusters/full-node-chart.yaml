# A request that the chart renders must fit too.
args: --switch
parts: [former-release, chart, full-node]
