# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: frrnodestates.frrk8s.metallb.io
spec:
  group: frrk8s.metallb.io
  names:
    kind: FRRNodeState
    listKind: FRRNodeStateList
    plural: frrnodestates
    singular: frrnodestate
  scope: Cluster
  versions:
    - name: v1beta1
      served: true
      storage: true
      schema:
        openAPIV3Schema:
          type: object
          properties:
            apiVersion:
              type: string
              description: Versioned schema of this representation of the object.
            kind:
              type: string
              description: REST resource that this object represents.
            metadata:
              type: object
            spec:
              type: object
              description: Not used.
            status:
              type: object
              properties:
                lastConversionResult:
                  type: string
                  description: success, or why the FRRConfigurations could not be merged.
                lastReloadResult:
                  type: string
                  description: success, or why FRR refused the configuration.
                runningConfig:
                  type: string
                  description: The running configuration of FRR.
              description: Result of applying the configuration to FRR.
          description: State of FRR on one node.
      subresources:
        status: {}
