# Prints its values, so that Helm itself parses and merges --set and --values.
apiVersion: v2
name: print-values
version: 1.0.0
