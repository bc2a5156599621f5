# The pool that is meant for the Service says more than the one for another namespace.
base: new-service
cluster snapshot pools lan spec serviceAllocation: { namespaces: [shop] }
cluster snapshot pools routed spec serviceAllocation: { namespaces: [default] }
