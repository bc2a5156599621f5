# The Service would lose its address.
args: --switch
parts: [no-namespace-matches]
