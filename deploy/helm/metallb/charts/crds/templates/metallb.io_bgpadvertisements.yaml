# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgpadvertisements.metallb.io
  {{- if .Values.keep }}
  annotations: { helm.sh/resource-policy: keep }
  {{- end }}
spec:
  group: metallb.io
  names:
    kind: BGPAdvertisement
    listKind: BGPAdvertisementList
    plural: bgpadvertisements
    singular: bgpadvertisement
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
        - name: Peers
          type: string
          jsonPath: .spec.peers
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
                aggregationLength:
                  type: integer
                  format: int32
                  description: Length of the IPv4 prefix announced for an address.
                  default: 32
                  minimum: 1
                aggregationLengthV6:
                  type: integer
                  format: int32
                  description: Length of the IPv6 prefix announced for an address.
                  default: 128
                asPathPrepend:
                  type: integer
                  description: How many more times the local AS is prepended to the AS path for peers in another AS.
                  minimum: 1
                  maximum: 10
                communities:
                  type: array
                  items:
                    type: string
                  description: "BGP communities to attach: A:B, large:A:B:C, or an alias of a Community."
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
                localPref:
                  type: integer
                  format: int32
                  description: LOCAL_PREF attribute for peers in the same AS.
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
                  description: Nodes that announce; empty means every node.
                peers:
                  type: array
                  items:
                    type: string
                  description: Names of the BGPPeers to announce to; empty means every peer.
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
              description: Which pools are announced, to whom, from where and how.
              x-kubernetes-validations:
                - rule: "!has(self.serviceSelectors) || self.serviceSelectors.size() == 0 || ((!has(self.aggregationLength) ||
                    self.aggregationLength == 32) && (!has(self.aggregationLengthV6) || self.aggregationLengthV6 ==
                    128))"
                  message: serviceSelectors and aggregationLength are mutually exclusive, can only be used together with default
                    aggregationLength (32) and aggregationLengthV6 (128)
            status:
              type: object
              description: Not used.
          description: Announces addresses of pools to BGP peers.
      subresources:
        status: {}
