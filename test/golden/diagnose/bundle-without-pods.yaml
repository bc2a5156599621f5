# The user who made the bundle could not list Pods, nor ask about BGP.
base: bundle-of-another-service
about: service default/routed
cluster pods: null
