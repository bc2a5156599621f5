# The manifests go without their requests.
args: --switch
parts: [former, full-node]
