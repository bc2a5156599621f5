# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgppeers.metallb.io
spec:
  group: metallb.io
  names:
    kind: BGPPeer
    listKind: BGPPeerList
    plural: bgppeers
    singular: bgppeer
  scope: Namespaced
  versions:
    - name: v1beta1
      served: true
      storage: false
      deprecated: true
      deprecationWarning: v1beta1 is deprecated, please use v1beta2
      additionalPrinterColumns: &a1
        - name: Address
          type: string
          jsonPath: .spec.peerAddress
        - name: ASN
          type: string
          jsonPath: .spec.peerASN
        - name: BFD Profile
          type: string
          jsonPath: .spec.bfdProfile
        - name: Multi Hops
          type: string
          jsonPath: .spec.ebgpMultiHop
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
                bfdProfile: &a2
                  type: string
                  description: Name of the BFDProfile for the session; empty means no BFD.
                ebgpMultiHop: &a3
                  type: boolean
                  description: The peer of another AS is more than one hop away.
                holdTime: &a4
                  type: string
                  description: BGP hold time, a duration such as 90s.
                keepaliveTime: &a5
                  type: string
                  description: BGP keepalive interval, a duration such as 30s.
                myASN: &a6
                  type: integer
                  format: int64
                  description: AS number of the local side.
                  minimum: 0
                  maximum: 4294967295
                peerASN: &a7
                  type: integer
                  format: int64
                  description: AS number of the peer.
                  minimum: 0
                  maximum: 4294967295
                peerAddress: &a8
                  type: string
                  description: IP address of the peer. A link-local one names its link, as in fe80::1%eth1.
                password: &a9
                  type: string
                  description: TCP MD5 password (RFC 2385) in clear text.
                routerID: &a10
                  type: string
                  description: BGP identifier of the local side, an IPv4 address.
                sourceAddress: &a11
                  type: string
                  description: Local address of the session.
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
                              description: In or NotIn.
                            values:
                              type: array
                              items:
                                type: string
                              description: Values.
                              minItems: 1
                          description: One requirement on a label.
                          required:
                            - key
                            - operator
                            - values
                        description: Requirements that must all hold.
                      matchLabels:
                        type: object
                        additionalProperties:
                          type: string
                        description: Labels that must all be present with these values.
                    description: A selector of nodes.
                  description: Nodes that open the session; empty means every node.
                peerPort:
                  type: integer
                  description: TCP port of the peer.
                  maximum: 16384
                  minimum: 0
              description: The session and its two sides.
              required:
                - myASN
                - peerASN
                - peerAddress
            status: &a12
              type: object
              description: Not used.
          description: A BGP session.
      subresources:
        status: {}
    - name: v1beta2
      served: true
      storage: true
      additionalPrinterColumns: *a1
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
                bfdProfile: *a2
                ebgpMultiHop: *a3
                holdTime: *a4
                keepaliveTime: *a5
                myASN: *a6
                peerASN: *a7
                peerAddress: *a8
                password: *a9
                routerID: *a10
                sourceAddress: *a11
                connectTime:
                  type: string
                  description: Delay between attempts to connect, whole seconds from 1s to 65535s.
                  x-kubernetes-validations:
                    - rule: duration(self).getSeconds() >= 1 && duration(self).getSeconds() <= 65535
                      message: connect time should be between 1 seconds to 65535
                    - rule: duration(self).getMilliseconds() % 1000 == 0
                      message: connect time should contain a whole number of seconds
                disableMP:
                  type: boolean
                  description: Deprecated, has no effect.
                  default: false
                dualStackAddressFamily:
                  type: boolean
                  description: Exchange both address families on the session.
                  default: false
                dynamicASN:
                  type: string
                  description: "Learn the AS number from the peer: internal accepts only the local one, external any other."
                  enum:
                    - internal
                    - external
                enableGracefulRestart:
                  type: boolean
                  description: BGP graceful restart (RFC 4724). Cannot be changed later.
                  x-kubernetes-validations:
                    - rule: self == oldSelf
                      message: EnableGracefulRestart cannot be changed after creation
                interface:
                  type: string
                  description: Interface of the node for an unnumbered session, instead of peerAddress, or of a link-local peerAddress.
                localASN:
                  type: integer
                  format: int64
                  description: AS number shown to this peer instead of myASN.
                  minimum: 1
                  maximum: 4294967295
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
                  description: Nodes that open the session; empty means every node.
                passwordSecret:
                  type: object
                  properties:
                    name:
                      type: string
                      description: Name of the Secret.
                    namespace:
                      type: string
                      description: Namespace of the Secret; it is always read from the namespace of MetalLB.
                  description: Secret of type kubernetes.io/basic-auth whose key password is the TCP MD5 password.
                  default: {}
                  x-kubernetes-map-type: atomic
                peerPort:
                  type: integer
                  description: TCP port of the peer.
                  maximum: 16384
                  default: 179
                  minimum: 1
                vrf:
                  type: string
                  description: Linux VRF the session is opened from.
              description: The session and its two sides.
              required:
                - myASN
            status: *a12
          description: A BGP session.
      subresources:
        status: {}
  conversion:
    strategy: Webhook
    webhook:
      clientConfig:
        service:
          name: metallb-webhook-service
          namespace: metallb-system
          path: /convert
      conversionReviewVersions:
        - v1beta1
        - v1beta2
