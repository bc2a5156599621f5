# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: servicel2statuses.metallb.io
  {{- if .Values.keep }}
  annotations: { helm.sh/resource-policy: keep }
  {{- end }}
spec:
  group: metallb.io
  names:
    kind: ServiceL2Status
    listKind: ServiceL2StatusList
    plural: servicel2statuses
    singular: servicel2status
  scope: Namespaced
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Allocated Node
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
                interfaces:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Name of the interface.
                    description: An interface.
                  description: Interfaces the address is announced from; absent when all are used.
                node:
                  type: string
                  description: The node that answers for the service.
                  x-kubernetes-validations: &a1
                    - rule: self == oldSelf
                      message: Value is immutable
                serviceName:
                  type: string
                  description: Name of the service.
                  x-kubernetes-validations: *a1
                serviceNamespace:
                  type: string
                  description: Namespace of the service.
                  x-kubernetes-validations: *a1
              description: Who announces the service; written by the speaker.
          description: Names the node that announces a service in layer 2 mode.
      subresources:
        status: {}
