apiVersion: v2
name: frr-k8s
description: Configures an FRR on each node as FRRConfigurations say
type: application
version: 0.0.27
appVersion: v0.0.27
dependencies:
  - { name: crds, version: 0.0.27, condition: crds.enabled }
