# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: servicebgpstatuses.metallb.io
spec:
  group: metallb.io
  names:
    kind: ServiceBGPStatus
    listKind: ServiceBGPStatusList
    plural: servicebgpstatuses
    singular: servicebgpstatus
  scope: Namespaced
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Node
          type: string
          jsonPath: .status.node
        - name: Service Name
          type: string
          jsonPath: .status.serviceName
        - name: Service Namespace
          type: string
          jsonPath: .status.serviceNamespace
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
                node:
                  type: string
                  description: The announcing node.
                  x-kubernetes-validations: &a1
                    - rule: self == oldSelf
                      message: Value is immutable
                peers:
                  type: array
                  items:
                    type: string
                  description: Names of the BGPPeers the service is meant to be announced to from the node.
                serviceName:
                  type: string
                  description: Name of the service.
                  x-kubernetes-validations: *a1
                serviceNamespace:
                  type: string
                  description: Namespace of the service.
                  x-kubernetes-validations: *a1
              description: Who announces the service to whom; written by the speaker.
          description: Lists the peers to which a node announces a service.
      subresources:
        status: {}
