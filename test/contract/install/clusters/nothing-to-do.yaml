# The same command once more asks nothing, and changes nothing.
args: --set controller.replicas=1
parts: [own-release]
