apiVersion: v2
name: crds
description: The CustomResourceDefinitions of frr-k8s
type: application
version: 0.0.27
