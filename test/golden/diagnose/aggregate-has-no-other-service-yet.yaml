base: aggregate-draws-traffic-to-other-nodes
cluster services routed: null
