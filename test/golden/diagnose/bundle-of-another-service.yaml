# What a bundle has no test of is not known.
base: from-files
isBundle: true
