# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: metallb-system-speaker
  labels:
    app: metallb
description: The Pods of MetalLB, which bring the traffic of load balancers to a node.
value: 1000000000
---
apiVersion: scheduling.k8s.io/v1
kind: PriorityClass
metadata:
  name: metallb-system-controller
  labels:
    app: metallb
description: The controllers of MetalLB, which wait for room and evict no other Pod.
value: 1000000000
preemptionPolicy: Never
