# The pools for IPv4 are not the cause.
base: from-files
about: service default/six
cluster services six metadata annotations: null
cluster services six status: {}
