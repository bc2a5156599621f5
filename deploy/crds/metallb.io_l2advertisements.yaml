# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: l2advertisements.metallb.io
spec:
  group: metallb.io
  names:
    kind: L2Advertisement
    listKind: L2AdvertisementList
    plural: l2advertisements
    singular: l2advertisement
  scope: Namespaced
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: IPAddressPools
          type: string
          jsonPath: .spec.ipAddressPools
        - name: IPAddressPool Selectors
          type: string
          jsonPath: .spec.ipAddressPoolSelectors
        - name: Interfaces
          type: string
          jsonPath: .spec.interfaces
        - name: Node Selectors
          type: string
          jsonPath: .spec.nodeSelectors
          priority: 10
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
              properties:
                interfaces:
                  type: array
                  items:
                    type: string
                  description: Names of the interfaces to announce from; empty means every interface.
                ipAddressPoolSelectors:
                  type: array
                  items:
                    type: object
                    properties:
                      matchExpressions:
                        type: array
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                              description: Label key.
                            operator:
                              type: string
                              description: In, NotIn, Exists or DoesNotExist.
                            values:
                              type: array
                              items:
                                type: string
                              description: Values for In and NotIn; empty for the other operators.
                              x-kubernetes-list-type: atomic
                          description: One requirement on a label.
                          required:
                            - key
                            - operator
                        description: Requirements that must all hold.
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        type: object
                        additionalProperties:
                          type: string
                        description: Labels that must all be present with these values.
                    description: Label selector; {} matches everything.
                    x-kubernetes-map-type: atomic
                  description: Pools to announce, by label.
                ipAddressPools:
                  type: array
                  items:
                    type: string
                  description: Pools to announce, by name. Without names and selectors every pool is announced.
                nodeSelectors:
                  type: array
                  items:
                    type: object
                    properties:
                      matchExpressions:
                        type: array
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                              description: Label key.
                            operator:
                              type: string
                              description: In, NotIn, Exists or DoesNotExist.
                            values:
                              type: array
                              items:
                                type: string
                              description: Values for In and NotIn; empty for the other operators.
                              x-kubernetes-list-type: atomic
                          description: One requirement on a label.
                          required:
                            - key
                            - operator
                        description: Requirements that must all hold.
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        type: object
                        additionalProperties:
                          type: string
                        description: Labels that must all be present with these values.
                    description: Label selector; {} matches everything.
                    x-kubernetes-map-type: atomic
                  description: Nodes that may announce; empty means every node.
                preferredNodeSelectors:
                  type: array
                  items:
                    type: object
                    properties:
                      preference:
                        type: object
                        properties:
                          matchExpressions:
                            type: array
                            items:
                              type: object
                              properties:
                                key:
                                  type: string
                                  description: Label key.
                                operator:
                                  type: string
                                  description: In, NotIn, Exists or DoesNotExist.
                                values:
                                  type: array
                                  items:
                                    type: string
                                  description: Values for In and NotIn; empty for the other operators.
                                  x-kubernetes-list-type: atomic
                              description: One requirement on a label.
                              required:
                                - key
                                - operator
                            description: Requirements that must all hold.
                            x-kubernetes-list-type: atomic
                          matchLabels:
                            type: object
                            additionalProperties:
                              type: string
                            description: Labels that must all be present with these values.
                        description: The nodes that get the weight; {} is every node.
                        x-kubernetes-map-type: atomic
                      weight:
                        type: integer
                        format: int32
                        description: Weight of a matching node.
                        minimum: 1
                        maximum: 100
                    description: A preference for some nodes in the election of the announcing node.
                    required:
                      - preference
                      - weight
                  description: Nodes that are preferred for announcing; the weights of all matching entries are added.
                serviceSelectors:
                  type: array
                  items:
                    type: object
                    properties:
                      matchExpressions:
                        type: array
                        items:
                          type: object
                          properties:
                            key:
                              type: string
                              description: Label key.
                            operator:
                              type: string
                              description: In, NotIn, Exists or DoesNotExist.
                            values:
                              type: array
                              items:
                                type: string
                              description: Values for In and NotIn; empty for the other operators.
                              x-kubernetes-list-type: atomic
                          description: One requirement on a label.
                          required:
                            - key
                            - operator
                        description: Requirements that must all hold.
                        x-kubernetes-list-type: atomic
                      matchLabels:
                        type: object
                        additionalProperties:
                          type: string
                        description: Labels that must all be present with these values.
                    description: Label selector; {} matches everything.
                    x-kubernetes-map-type: atomic
                  description: Only services with matching labels; empty means every service.
              description: Which pools are announced, from where and for which services.
            status:
              type: object
              description: Not used.
          description: Announces addresses of pools on the local network, by ARP and NDP.
      subresources:
        status: {}
