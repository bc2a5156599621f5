apiVersion: v2
name: metallb
description: Load balancer addresses for Kubernetes clusters that have no cloud around them, announced by ARP, NDP and BGP
type: application
version: 0.10.0
appVersion: 0.10.0
annotations:
  metallb.io/oldest-tested-kubernetes: '1.30'
  # The oldest release from which this one upgrades. `npm run generate` writes it, from the installer's PREVIOUS_RELEASE.
  metallb.io/previous-release: 0.9.0
# This refuses only clusters that lack discovery.k8s.io/v1 and policy/v1. It does not say that all others work.
kubeVersion: '>= 1.21.0-0'
dependencies:
  - { name: crds, version: 0.1.0, condition: crds.enabled }
  - { name: frr-k8s, version: 0.0.27, condition: frrk8s.enabled }
