# Written by tools/generate/manifests.ts from deploy/operator; change it there.
apiVersion: v1
kind: Namespace
metadata:
  labels:
    pod-security.kubernetes.io/audit: privileged
    pod-security.kubernetes.io/enforce: privileged
    pod-security.kubernetes.io/warn: privileged
  name: metallb-system
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bfdprofiles.metallb.io
spec:
  group: metallb.io
  names:
    kind: BFDProfile
    listKind: BFDProfileList
    plural: bfdprofiles
    singular: bfdprofile
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.passiveMode
      name: Passive Mode
      type: boolean
    - jsonPath: .spec.transmitInterval
      name: Transmit Interval
      type: integer
    - jsonPath: .spec.receiveInterval
      name: Receive Interval
      type: integer
    - jsonPath: .spec.detectMultiplier
      name: Multiplier
      type: integer
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Settings of BFD sessions, for BGPPeers to refer to.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Timers and modes of the BFD session.
            properties:
              detectMultiplier:
                description: Packets that may be lost before the session is down;
                  3 if not set.
                format: int32
                maximum: 255
                minimum: 2
                type: integer
              echoInterval:
                description: Shortest interval between echo packets that can be handled,
                  milliseconds.
                format: int32
                maximum: 60000
                minimum: 10
                type: integer
              echoMode:
                description: Send echo packets; not possible with IPv6.
                type: boolean
              minimumTtl:
                description: 'Multihop sessions only: lowest TTL that is accepted.'
                format: int32
                maximum: 254
                minimum: 1
                type: integer
              passiveMode:
                description: Wait for the peer to start the session.
                type: boolean
              receiveInterval:
                description: Shortest interval between packets that can be received,
                  milliseconds; 300 if not set.
                format: int32
                maximum: 60000
                minimum: 10
                type: integer
              transmitInterval:
                description: Shortest interval between packets that are sent, milliseconds;
                  300 if not set.
                format: int32
                maximum: 60000
                minimum: 10
                type: integer
            type: object
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgpadvertisements.metallb.io
spec:
  group: metallb.io
  names:
    kind: BGPAdvertisement
    listKind: BGPAdvertisementList
    plural: bgpadvertisements
    singular: bgpadvertisement
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.ipAddressPools
      name: IPAddressPools
      type: string
    - jsonPath: .spec.ipAddressPoolSelectors
      name: IPAddressPool Selectors
      type: string
    - jsonPath: .spec.peers
      name: Peers
      type: string
    - jsonPath: .spec.nodeSelectors
      name: Node Selectors
      priority: 10
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Announces addresses of pools to BGP peers.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Which pools are announced, to whom, from where and how.
            properties:
              aggregationLength:
                default: 32
                description: Length of the IPv4 prefix announced for an address.
                format: int32
                minimum: 1
                type: integer
              aggregationLengthV6:
                default: 128
                description: Length of the IPv6 prefix announced for an address.
                format: int32
                type: integer
              asPathPrepend:
                description: How many more times the local AS is prepended to the
                  AS path for peers in another AS.
                maximum: 10
                minimum: 1
                type: integer
              communities:
                description: 'BGP communities to attach: A:B, large:A:B:C, or an alias
                  of a Community.'
                items:
                  type: string
                type: array
              ipAddressPoolSelectors:
                description: Pools to announce, by label.
                items:
                  description: Label selector; {} matches everything.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In, NotIn, Exists or DoesNotExist.
                            type: string
                          values:
                            description: Values for In and NotIn; empty for the other
                              operators.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
              ipAddressPools:
                description: Pools to announce, by name. Without names and selectors
                  every pool is announced.
                items:
                  type: string
                type: array
              localPref:
                description: LOCAL_PREF attribute for peers in the same AS.
                format: int32
                type: integer
              nodeSelectors:
                description: Nodes that announce; empty means every node.
                items:
                  description: Label selector; {} matches everything.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In, NotIn, Exists or DoesNotExist.
                            type: string
                          values:
                            description: Values for In and NotIn; empty for the other
                              operators.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
              peers:
                description: Names of the BGPPeers to announce to; empty means every
                  peer.
                items:
                  type: string
                type: array
              serviceSelectors:
                description: Only services with matching labels; empty means every
                  service.
                items:
                  description: Label selector; {} matches everything.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In, NotIn, Exists or DoesNotExist.
                            type: string
                          values:
                            description: Values for In and NotIn; empty for the other
                              operators.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
            type: object
            x-kubernetes-validations:
            - message: serviceSelectors and aggregationLength are mutually exclusive,
                can only be used together with default aggregationLength (32) and
                aggregationLengthV6 (128)
              rule: '!has(self.serviceSelectors) || self.serviceSelectors.size() ==
                0 || ((!has(self.aggregationLength) || self.aggregationLength == 32)
                && (!has(self.aggregationLengthV6) || self.aggregationLengthV6 ==
                128))'
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgppeers.metallb.io
spec:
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
  group: metallb.io
  names:
    kind: BGPPeer
    listKind: BGPPeerList
    plural: bgppeers
    singular: bgppeer
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.peerAddress
      name: Address
      type: string
    - jsonPath: .spec.peerASN
      name: ASN
      type: string
    - jsonPath: .spec.bfdProfile
      name: BFD Profile
      type: string
    - jsonPath: .spec.ebgpMultiHop
      name: Multi Hops
      type: string
    deprecated: true
    deprecationWarning: v1beta1 is deprecated, please use v1beta2
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: A BGP session.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: The session and its two sides.
            properties:
              bfdProfile:
                description: Name of the BFDProfile for the session; empty means no
                  BFD.
                type: string
              ebgpMultiHop:
                description: The peer of another AS is more than one hop away.
                type: boolean
              holdTime:
                description: BGP hold time, a duration such as 90s.
                type: string
              keepaliveTime:
                description: BGP keepalive interval, a duration such as 30s.
                type: string
              myASN:
                description: AS number of the local side.
                format: int64
                maximum: 4294967295
                minimum: 0
                type: integer
              nodeSelectors:
                description: Nodes that open the session; empty means every node.
                items:
                  description: A selector of nodes.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In or NotIn.
                            type: string
                          values:
                            description: Values.
                            items:
                              type: string
                            minItems: 1
                            type: array
                        required:
                        - key
                        - operator
                        - values
                        type: object
                      type: array
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                type: array
              password:
                description: TCP MD5 password (RFC 2385) in clear text.
                type: string
              peerASN:
                description: AS number of the peer.
                format: int64
                maximum: 4294967295
                minimum: 0
                type: integer
              peerAddress:
                description: IP address of the peer. A link-local one names its link,
                  as in fe80::1%eth1.
                type: string
              peerPort:
                description: TCP port of the peer.
                maximum: 16384
                minimum: 0
                type: integer
              routerID:
                description: BGP identifier of the local side, an IPv4 address.
                type: string
              sourceAddress:
                description: Local address of the session.
                type: string
            required:
            - myASN
            - peerASN
            - peerAddress
            type: object
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: false
    subresources:
      status: {}
  - additionalPrinterColumns:
    - jsonPath: .spec.peerAddress
      name: Address
      type: string
    - jsonPath: .spec.peerASN
      name: ASN
      type: string
    - jsonPath: .spec.bfdProfile
      name: BFD Profile
      type: string
    - jsonPath: .spec.ebgpMultiHop
      name: Multi Hops
      type: string
    name: v1beta2
    schema:
      openAPIV3Schema:
        description: A BGP session.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: The session and its two sides.
            properties:
              bfdProfile:
                description: Name of the BFDProfile for the session; empty means no
                  BFD.
                type: string
              connectTime:
                description: Delay between attempts to connect, whole seconds from
                  1s to 65535s.
                type: string
                x-kubernetes-validations:
                - message: connect time should be between 1 seconds to 65535
                  rule: duration(self).getSeconds() >= 1 && duration(self).getSeconds()
                    <= 65535
                - message: connect time should contain a whole number of seconds
                  rule: duration(self).getMilliseconds() % 1000 == 0
              disableMP:
                default: false
                description: Deprecated, has no effect.
                type: boolean
              dualStackAddressFamily:
                default: false
                description: Exchange both address families on the session.
                type: boolean
              dynamicASN:
                description: 'Learn the AS number from the peer: internal accepts
                  only the local one, external any other.'
                enum:
                - internal
                - external
                type: string
              ebgpMultiHop:
                description: The peer of another AS is more than one hop away.
                type: boolean
              enableGracefulRestart:
                description: BGP graceful restart (RFC 4724). Cannot be changed later.
                type: boolean
                x-kubernetes-validations:
                - message: EnableGracefulRestart cannot be changed after creation
                  rule: self == oldSelf
              holdTime:
                description: BGP hold time, a duration such as 90s.
                type: string
              interface:
                description: Interface of the node for an unnumbered session, instead
                  of peerAddress, or of a link-local peerAddress.
                type: string
              keepaliveTime:
                description: BGP keepalive interval, a duration such as 30s.
                type: string
              localASN:
                description: AS number shown to this peer instead of myASN.
                format: int64
                maximum: 4294967295
                minimum: 1
                type: integer
              myASN:
                description: AS number of the local side.
                format: int64
                maximum: 4294967295
                minimum: 0
                type: integer
              nodeSelectors:
                description: Nodes that open the session; empty means every node.
                items:
                  description: Label selector; {} matches everything.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In, NotIn, Exists or DoesNotExist.
                            type: string
                          values:
                            description: Values for In and NotIn; empty for the other
                              operators.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
              password:
                description: TCP MD5 password (RFC 2385) in clear text.
                type: string
              passwordSecret:
                default: {}
                description: Secret of type kubernetes.io/basic-auth whose key password
                  is the TCP MD5 password.
                properties:
                  name:
                    description: Name of the Secret.
                    type: string
                  namespace:
                    description: Namespace of the Secret; it is always read from the
                      namespace of MetalLB.
                    type: string
                type: object
                x-kubernetes-map-type: atomic
              peerASN:
                description: AS number of the peer.
                format: int64
                maximum: 4294967295
                minimum: 0
                type: integer
              peerAddress:
                description: IP address of the peer. A link-local one names its link,
                  as in fe80::1%eth1.
                type: string
              peerPort:
                default: 179
                description: TCP port of the peer.
                maximum: 16384
                minimum: 1
                type: integer
              routerID:
                description: BGP identifier of the local side, an IPv4 address.
                type: string
              sourceAddress:
                description: Local address of the session.
                type: string
              vrf:
                description: Linux VRF the session is opened from.
                type: string
            required:
            - myASN
            type: object
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bgpsessionstates.frrk8s.metallb.io
spec:
  group: frrk8s.metallb.io
  names:
    kind: BGPSessionState
    listKind: BGPSessionStateList
    plural: bgpsessionstates
    singular: bgpsessionstate
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.node
      name: Node
      type: string
    - jsonPath: .status.peer
      name: Peer
      type: string
    - jsonPath: .status.vrf
      name: VRF
      type: string
    - jsonPath: .status.bgpStatus
      name: BGP
      type: string
    - jsonPath: .status.bfdStatus
      name: BFD
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Exposes the state of a BGP session of a node.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Not used.
            type: object
          status:
            description: State of the session; written by the speaker, or by frr-k8s
              in the frr-k8s modes.
            properties:
              bfdStatus:
                description: 'State of the BFD session: Up, Down, or N/A where there
                  is none.'
                type: string
              bgpStatus:
                description: 'State of the BGP session: Idle, Connect, Active, OpenSent,
                  OpenConfirm or Established.'
                type: string
              node:
                description: The node that has the session.
                type: string
              peer:
                description: Address or interface of the peer, with dashes for the
                  colons of IPv6.
                type: string
              vrf:
                description: VRF of the session; empty for the default one.
                type: string
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: communities.metallb.io
spec:
  group: metallb.io
  names:
    kind: Community
    listKind: CommunityList
    plural: communities
    singular: community
  scope: Namespaced
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        description: Names for BGP communities, usable in every BGPAdvertisement.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: The aliases.
            properties:
              communities:
                description: The aliases; unique over all Community objects.
                items:
                  description: One alias.
                  properties:
                    name:
                      description: The alias.
                      type: string
                    value:
                      description: 'The community: A:B, or large:A:B:C for a large
                        one.'
                      type: string
                  type: object
                type: array
            type: object
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: configurationstates.metallb.io
spec:
  group: metallb.io
  names:
    kind: ConfigurationState
    listKind: ConfigurationStateList
    plural: configurationstates
    singular: configurationstate
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.result
      name: Result
      type: string
    - jsonPath: .status.errorSummary
      name: ErrorSummary
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: The state of the configuration as one component sees it.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          status:
            description: Result of reading the configuration.
            properties:
              conditions:
                description: One entry for each reconciler.
                items:
                  description: One aspect of the state.
                  properties:
                    lastTransitionTime:
                      description: When the status changed last.
                      format: date-time
                      type: string
                    message:
                      description: What is wrong; empty when nothing is.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: Generation the condition is about; not set.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: Why, in one word.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: What the condition is about.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
              errorSummary:
                description: What is wrong; empty when the configuration is valid.
                type: string
              result:
                description: Whether the configuration is valid.
                enum:
                - Valid
                - Invalid
                - Unknown
                type: string
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: dhcpleases.metallb.io
spec:
  group: metallb.io
  names:
    kind: DHCPLease
    listKind: DHCPLeaseList
    plural: dhcpleases
    singular: dhcplease
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.address
      name: Address
      type: string
    - jsonPath: .status.expiresAt
      name: Expires
      type: string
    - jsonPath: .status.node
      name: Node
      type: string
    - jsonPath: .status.reason
      name: Problem
      type: string
    - jsonPath: .spec.hostName
      name: Host Name
      priority: 1
      type: string
    - jsonPath: .spec.mac
      name: MAC
      priority: 1
      type: string
    - jsonPath: .status.server
      name: Server
      priority: 1
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: The DHCP lease of an address, for pools with the annotation metallb.io/dhcp-interface.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Which lease is needed; written by the controller.
            properties:
              clientID:
                description: The client identifier that the DHCP server sees (option
                  61, type 0).
                maxLength: 254
                type: string
              hostName:
                description: The host name that the DHCP server sees (option 12).
                maxLength: 63
                type: string
              interface:
                description: The interface of the nodes on which DHCP requests are
                  sent.
                type: string
              mac:
                description: The hardware address that the DHCP server sees; absent
                  when it is that of the requesting node.
                type: string
              pool:
                description: Name of the IPAddressPool.
                type: string
              release:
                description: No service uses the address any more, and a speaker is
                  to give it back.
                type: boolean
              requestedAddress:
                description: The only address that the service accepts.
                type: string
              service:
                description: Namespace and name of the service that the lease was
                  made for. Others may share the address.
                type: string
            type: object
          status:
            description: What the DHCP server has granted; written by the speakers.
            properties:
              address:
                description: The leased address; absent while there is none.
                type: string
              expiresAt:
                description: When the lease ends.
                format: date-time
                type: string
              message:
                description: Why there is no address or it is at risk, as a sentence.
                type: string
              node:
                description: The node that renewed the lease last, or that is requesting
                  one.
                type: string
              previousAddress:
                description: The address of a lease that was lost. It is requested
                  again.
                type: string
              reason:
                description: Why there is no address or it is at risk, as one word.
                type: string
              rebindAt:
                description: From when any server may extend the lease (T2).
                format: date-time
                type: string
              renewAt:
                description: When the lease is renewed next (T1).
                format: date-time
                type: string
              renewedAt:
                description: When the lease was granted or renewed last.
                format: date-time
                type: string
              server:
                description: Address of the DHCP server.
                type: string
              serverMAC:
                description: MAC of the DHCP server, or of the relay agent in front
                  of it.
                type: string
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: frrconfigurations.frrk8s.metallb.io
spec:
  group: frrk8s.metallb.io
  names:
    kind: FRRConfiguration
    listKind: FRRConfigurationList
    plural: frrconfigurations
    singular: frrconfiguration
  scope: Namespaced
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        description: Configuration that frr-k8s gives to FRR on nodes.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Part of the configuration of FRR.
            properties:
              bgp:
                description: Configuration of BGP.
                properties:
                  bfdProfiles:
                    description: BFD profiles.
                    items:
                      description: Settings of BFD sessions.
                      properties:
                        detectMultiplier:
                          description: Packets that may be lost before the session
                            is down; 3 if not set.
                          format: int32
                          maximum: 255
                          minimum: 2
                          type: integer
                        echoInterval:
                          description: Shortest interval between echo packets that
                            can be handled, milliseconds.
                          format: int32
                          maximum: 60000
                          minimum: 10
                          type: integer
                        echoMode:
                          description: Send echo packets; not possible with IPv6.
                          type: boolean
                        minimumTtl:
                          description: 'Multihop sessions only: lowest TTL that is
                            accepted.'
                          format: int32
                          maximum: 254
                          minimum: 1
                          type: integer
                        name:
                          description: Name that neighbors refer to.
                          type: string
                        passiveMode:
                          description: Wait for the peer to start the session.
                          type: boolean
                        receiveInterval:
                          description: Shortest interval between packets that can
                            be received, milliseconds; 300 if not set.
                          format: int32
                          maximum: 60000
                          minimum: 10
                          type: integer
                        transmitInterval:
                          description: Shortest interval between packets that are
                            sent, milliseconds; 300 if not set.
                          format: int32
                          maximum: 60000
                          minimum: 10
                          type: integer
                      required:
                      - name
                      type: object
                    type: array
                  routers:
                    description: BGP routers.
                    items:
                      description: A BGP router.
                      properties:
                        asn:
                          description: AS number of the router.
                          format: int64
                          maximum: 4294967295
                          minimum: 0
                          type: integer
                        evpn:
                          description: EVPN (RFC 7432) over VXLAN.
                          properties:
                            advertiseSVI:
                              description: Send the IP and MAC address of the switched
                                virtual interface as a type 2 route.
                              type: boolean
                            advertiseVNIs:
                              description: The VNIs that EVPN neighbors get.
                              enum:
                              - Disabled
                              - All
                              type: string
                            l2vnis:
                              description: For a router with EVPN neighbors.
                              items:
                                description: A layer 2 VNI.
                                properties:
                                  exportRTs:
                                    description: Route targets of exported routes.
                                    items:
                                      description: ASN:N or A.B.C.D:N.
                                      maxLength: 21
                                      pattern: ^([0-9.]+):[0-9]+$
                                      type: string
                                      x-kubernetes-validations:
                                      - message: the number after the colon has 2
                                          bytes after an IPv4 address or a 4-byte
                                          AS number, and else 4
                                        rule: 'uint(self.split('':'')[1]) <= (self.startsWith(''*'')
                                          || (!self.contains(''.'') && uint(self.split('':'')[0])
                                          <= 65535u) ? 4294967295u : 65535u)'
                                    maxItems: 100
                                    type: array
                                  importRTs:
                                    description: Route targets to import.
                                    items:
                                      description: ASN:N, A.B.C.D:N or *:N.
                                      maxLength: 21
                                      pattern: ^([0-9.]+|[*]):[0-9]+$
                                      type: string
                                      x-kubernetes-validations:
                                      - message: the number after the colon has 2
                                          bytes after an IPv4 address or a 4-byte
                                          AS number, and else 4
                                        rule: 'uint(self.split('':'')[1]) <= (self.startsWith(''*'')
                                          || (!self.contains(''.'') && uint(self.split('':'')[0])
                                          <= 65535u) ? 4294967295u : 65535u)'
                                    maxItems: 100
                                    type: array
                                  rd:
                                    description: 'Route distinguisher: ASN:N or A.B.C.D:N.'
                                    maxLength: 21
                                    pattern: ^([0-9.]+):[0-9]+$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: the number after the colon has 2 bytes
                                        after an IPv4 address or a 4-byte AS number,
                                        and else 4
                                      rule: 'uint(self.split('':'')[1]) <= (self.startsWith(''*'')
                                        || (!self.contains(''.'') && uint(self.split('':'')[0])
                                        <= 65535u) ? 4294967295u : 65535u)'
                                  vni:
                                    description: VXLAN network identifier.
                                    format: int32
                                    maximum: 16777215
                                    minimum: 1
                                    type: integer
                                required:
                                - vni
                                type: object
                              maxItems: 10
                              type: array
                            l3vni:
                              description: The layer 3 VNI, for a router without neighbors.
                              properties:
                                advertisePrefixes:
                                  description: The prefixes that become type 5 routes.
                                  items:
                                    enum:
                                    - unicast
                                    type: string
                                  maxItems: 1
                                  minItems: 1
                                  type: array
                                exportRTs:
                                  description: Route targets of exported routes.
                                  items:
                                    description: ASN:N or A.B.C.D:N.
                                    maxLength: 21
                                    pattern: ^([0-9.]+):[0-9]+$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: the number after the colon has 2 bytes
                                        after an IPv4 address or a 4-byte AS number,
                                        and else 4
                                      rule: 'uint(self.split('':'')[1]) <= (self.startsWith(''*'')
                                        || (!self.contains(''.'') && uint(self.split('':'')[0])
                                        <= 65535u) ? 4294967295u : 65535u)'
                                  maxItems: 100
                                  type: array
                                importRTs:
                                  description: Route targets to import.
                                  items:
                                    description: ASN:N, A.B.C.D:N or *:N.
                                    maxLength: 21
                                    pattern: ^([0-9.]+|[*]):[0-9]+$
                                    type: string
                                    x-kubernetes-validations:
                                    - message: the number after the colon has 2 bytes
                                        after an IPv4 address or a 4-byte AS number,
                                        and else 4
                                      rule: 'uint(self.split('':'')[1]) <= (self.startsWith(''*'')
                                        || (!self.contains(''.'') && uint(self.split('':'')[0])
                                        <= 65535u) ? 4294967295u : 65535u)'
                                  maxItems: 100
                                  type: array
                                rd:
                                  description: 'Route distinguisher: ASN:N or A.B.C.D:N.'
                                  maxLength: 21
                                  pattern: ^([0-9.]+):[0-9]+$
                                  type: string
                                  x-kubernetes-validations:
                                  - message: the number after the colon has 2 bytes
                                      after an IPv4 address or a 4-byte AS number,
                                      and else 4
                                    rule: 'uint(self.split('':'')[1]) <= (self.startsWith(''*'')
                                      || (!self.contains(''.'') && uint(self.split('':'')[0])
                                      <= 65535u) ? 4294967295u : 65535u)'
                                vni:
                                  description: VXLAN network identifier.
                                  format: int32
                                  maximum: 16777215
                                  minimum: 1
                                  type: integer
                              required:
                              - advertisePrefixes
                              - vni
                              type: object
                          type: object
                        id:
                          description: Router ID.
                          type: string
                        imports:
                          description: VRFs whose routes the router imports.
                          items:
                            description: A VRF.
                            properties:
                              vrf:
                                description: Name of the VRF.
                                type: string
                            type: object
                          type: array
                        neighbors:
                          description: Neighbors of the router.
                          items:
                            description: A BGP neighbor.
                            properties:
                              address:
                                description: IP address; empty for an unnumbered neighbor.
                                type: string
                              addressFamilies:
                                default:
                                - unicast
                                description: The address families of the session.
                                items:
                                  enum:
                                  - unicast
                                  - evpn
                                  type: string
                                maxItems: 2
                                type: array
                              allowAsIn:
                                description: 'Accept paths that contain the local
                                  AS: this many times, or as their origin.'
                                enum:
                                - ""
                                - none
                                - origin
                                - "1"
                                - "2"
                                - "3"
                                - "4"
                                - "5"
                                - "6"
                                - "7"
                                - "8"
                                - "9"
                                - "10"
                                type: string
                              asn:
                                description: AS number of the neighbor.
                                format: int64
                                maximum: 4294967295
                                minimum: 0
                                type: integer
                              bfdProfile:
                                description: 'Name of a profile of this object; empty:
                                  no BFD.'
                                type: string
                              connectTime:
                                description: Time between attempts to connect, a duration
                                  such as 10s.
                                type: string
                                x-kubernetes-validations:
                                - message: must be between 1 and 65535 seconds
                                  rule: duration(self).getSeconds() >= 1 && duration(self).getSeconds()
                                    <= 65535
                                - message: must be a whole number of seconds
                                  rule: duration(self).getMilliseconds() % 1000 ==
                                    0
                              disableMP:
                                default: false
                                description: Exchange only prefixes of the family
                                  of the session. Deprecated.
                                type: boolean
                              dualStackAddressFamily:
                                default: false
                                description: Exchange prefixes of both families.
                                type: boolean
                              dynamicASN:
                                description: 'Instead of asn: internal or external.'
                                enum:
                                - internal
                                - external
                                type: string
                              ebgpMultiHop:
                                description: The neighbor is several hops away.
                                type: boolean
                              enableGracefulRestart:
                                description: Graceful restart (RFC 4724).
                                type: boolean
                              holdTime:
                                description: Hold time, a duration such as 90s.
                                type: string
                              interface:
                                description: Interface of an unnumbered neighbor.
                                type: string
                              keepaliveTime:
                                description: Time between keepalives, a duration such
                                  as 30s.
                                type: string
                              localASN:
                                description: AS number shown to this neighbor instead
                                  of that of the router.
                                format: int64
                                maximum: 4294967295
                                minimum: 1
                                type: integer
                              password:
                                description: Password of the session (RFC 2385).
                                type: string
                              passwordSecret:
                                description: Secret of type kubernetes.io/basic-auth
                                  with the password, in the namespace of frr-k8s.
                                properties:
                                  name:
                                    description: Name of the Secret.
                                    type: string
                                  namespace:
                                    description: Namespace of the Secret.
                                    type: string
                                type: object
                                x-kubernetes-map-type: atomic
                              port:
                                description: TCP port of the neighbor.
                                maximum: 16384
                                minimum: 0
                                type: integer
                              sourceaddress:
                                description: Local address of the session.
                                type: string
                              toAdvertise:
                                description: What is sent to the neighbor.
                                properties:
                                  allowed:
                                    description: The prefixes that the neighbor gets.
                                    properties:
                                      mode:
                                        default: filtered
                                        description: 'all, or filtered: only the prefixes
                                          listed.'
                                        enum:
                                        - all
                                        - filtered
                                        type: string
                                      prefixes:
                                        description: Prefixes of the router, as CIDRs.
                                        items:
                                          type: string
                                        type: array
                                    type: object
                                  nextHop:
                                    description: The next hop that prefixes are sent
                                      with.
                                    properties:
                                      ipv4:
                                        description: For IPv4 prefixes.
                                        format: ipv4
                                        type: string
                                      ipv6:
                                        description: For IPv6 prefixes.
                                        format: ipv6
                                        type: string
                                    type: object
                                  withAsPathPrepend:
                                    description: Longer AS paths of prefixes.
                                    items:
                                      description: A count and the prefixes that are
                                        sent with it.
                                      properties:
                                        asPathPrepend:
                                          description: How often the local AS is prepended.
                                          maximum: 10
                                          minimum: 1
                                          type: integer
                                        prefixes:
                                          description: The prefixes, as CIDRs.
                                          items:
                                            format: cidr
                                            type: string
                                          minItems: 1
                                          type: array
                                      required:
                                      - asPathPrepend
                                      - prefixes
                                      type: object
                                    type: array
                                  withCommunity:
                                    description: Communities of prefixes.
                                    items:
                                      description: A community and the prefixes that
                                        are sent with it.
                                      properties:
                                        community:
                                          description: A:B, or large:A:B:C.
                                          type: string
                                        prefixes:
                                          description: The prefixes, as CIDRs.
                                          items:
                                            type: string
                                          minItems: 1
                                          type: array
                                      type: object
                                    type: array
                                  withLocalPref:
                                    description: Local preferences of prefixes.
                                    items:
                                      description: A local preference and the prefixes
                                        that are sent with it.
                                      properties:
                                        localPref:
                                          description: The local preference.
                                          format: int32
                                          type: integer
                                        prefixes:
                                          description: The prefixes, as CIDRs.
                                          items:
                                            type: string
                                          minItems: 1
                                          type: array
                                      type: object
                                    type: array
                                type: object
                              toReceive:
                                description: What is accepted from the neighbor.
                                properties:
                                  allowed:
                                    description: What is accepted.
                                    properties:
                                      mode:
                                        default: filtered
                                        description: 'all, or filtered: only the prefixes
                                          listed.'
                                        enum:
                                        - all
                                        - filtered
                                        type: string
                                      prefixes:
                                        description: The accepted prefixes.
                                        items:
                                          description: A prefix that is accepted.
                                          properties:
                                            ge:
                                              description: Also its subnets of this
                                                prefix length or longer.
                                              format: int32
                                              maximum: 128
                                              minimum: 1
                                              type: integer
                                            le:
                                              description: Also its subnets of this
                                                prefix length or shorter.
                                              format: int32
                                              maximum: 128
                                              minimum: 1
                                              type: integer
                                            prefix:
                                              description: A CIDR.
                                              format: cidr
                                              type: string
                                          type: object
                                        type: array
                                    type: object
                                type: object
                            type: object
                          type: array
                        prefixes:
                          description: Prefixes that the router originates, as CIDRs.
                          items:
                            type: string
                          type: array
                        vrf:
                          description: 'VRF of the router; empty: the default one.'
                          type: string
                      required:
                      - asn
                      type: object
                    maxItems: 50
                    type: array
                type: object
              nodeSelector:
                description: 'The nodes that get this configuration; empty: all.'
                properties:
                  matchExpressions:
                    description: Requirements that must all hold.
                    items:
                      description: One requirement on a label.
                      properties:
                        key:
                          description: Label key.
                          type: string
                        operator:
                          description: In, NotIn, Exists or DoesNotExist.
                          type: string
                        values:
                          description: Values for In and NotIn; empty for the other
                            operators.
                          items:
                            type: string
                          type: array
                          x-kubernetes-list-type: atomic
                      required:
                      - key
                      - operator
                      type: object
                    type: array
                    x-kubernetes-list-type: atomic
                  matchLabels:
                    additionalProperties:
                      type: string
                    description: Labels that must all be present with these values.
                    type: object
                type: object
                x-kubernetes-map-type: atomic
              raw:
                description: Lines added to the configuration of FRR as they are.
                properties:
                  priority:
                    description: Order of the lines of several objects; lower numbers
                      come first.
                    type: integer
                  rawConfig:
                    description: Lines for the configuration file of FRR.
                    type: string
                type: object
            type: object
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: frrk8sconfigurations.frrk8s.metallb.io
spec:
  group: frrk8s.metallb.io
  names:
    kind: FRRK8sConfiguration
    listKind: FRRK8sConfigurationList
    plural: frrk8sconfigurations
    singular: frrk8sconfiguration
  scope: Namespaced
  versions:
  - name: v1beta1
    schema:
      openAPIV3Schema:
        description: Settings of frr-k8s itself.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Settings of frr-k8s.
            properties:
              logLevel:
                description: Log level of frr-k8s, instead of its flag --log-level.
                enum:
                - all
                - debug
                - info
                - warn
                - error
                - none
                type: string
            type: object
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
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
    schema:
      openAPIV3Schema:
        description: State of FRR on one node.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Not used.
            type: object
          status:
            description: Result of applying the configuration to FRR.
            properties:
              lastConversionResult:
                description: success, or why the FRRConfigurations could not be merged.
                type: string
              lastReloadResult:
                description: success, or why FRR refused the configuration.
                type: string
              runningConfig:
                description: The running configuration of FRR.
                type: string
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: ipaddresspools.metallb.io
spec:
  group: metallb.io
  names:
    kind: IPAddressPool
    listKind: IPAddressPoolList
    plural: ipaddresspools
    singular: ipaddresspool
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .spec.autoAssign
      name: Auto Assign
      type: boolean
    - jsonPath: .spec.avoidBuggyIPs
      name: Avoid Buggy IPs
      type: boolean
    - jsonPath: .spec.addresses
      name: Addresses
      type: string
    - jsonPath: .status.assignedIPv4
      name: IPv4 Used
      type: integer
    - jsonPath: .status.availableIPv4
      name: IPv4 Free
      type: integer
    - jsonPath: .status.assignedIPv6
      name: IPv6 Used
      type: integer
    - jsonPath: .status.availableIPv6
      name: IPv6 Free
      priority: 1
      type: integer
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: A pool of addresses that services of type LoadBalancer can get.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: What the pool owns and who may use it.
            properties:
              addresses:
                description: CIDRs (192.0.2.0/24) and ranges (192.0.2.10-192.0.2.20)
                  of addresses the pool owns.
                items:
                  type: string
                type: array
              autoAssign:
                default: true
                description: Whether services that request no pool or address get
                  addresses from this pool.
                type: boolean
              avoidBuggyIPs:
                default: false
                description: Do not hand out IPv4 addresses ending in .0 and .255.
                type: boolean
              serviceAllocation:
                description: Restricts the pool to some services and gives it a priority.
                properties:
                  namespaceSelectors:
                    description: Namespaces whose services may use the pool, by label;
                      added to namespaces.
                    items:
                      description: Label selector; {} matches everything.
                      properties:
                        matchExpressions:
                          description: Requirements that must all hold.
                          items:
                            description: One requirement on a label.
                            properties:
                              key:
                                description: Label key.
                                type: string
                              operator:
                                description: In, NotIn, Exists or DoesNotExist.
                                type: string
                              values:
                                description: Values for In and NotIn; empty for the
                                  other operators.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: Labels that must all be present with these
                            values.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    type: array
                  namespaces:
                    description: Namespaces whose services may use the pool.
                    items:
                      type: string
                    type: array
                  priority:
                    description: Lower numbers are tried first; 0 or unset is tried
                      last.
                    type: integer
                  serviceSelectors:
                    description: Services that may use the pool, by label; any selector
                      may match.
                    items:
                      description: Label selector; {} matches everything.
                      properties:
                        matchExpressions:
                          description: Requirements that must all hold.
                          items:
                            description: One requirement on a label.
                            properties:
                              key:
                                description: Label key.
                                type: string
                              operator:
                                description: In, NotIn, Exists or DoesNotExist.
                                type: string
                              values:
                                description: Values for In and NotIn; empty for the
                                  other operators.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: Labels that must all be present with these
                            values.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    type: array
                type: object
            required:
            - addresses
            type: object
          status:
            description: How full the pool is; written by the controller.
            properties:
              assignedIPv4:
                description: Distinct IPv4 addresses in use.
                format: int64
                type: integer
              assignedIPv6:
                description: Distinct IPv6 addresses in use.
                format: int64
                type: integer
              availableIPv4:
                description: IPv4 addresses that a new Service could get.
                format: int64
                type: integer
              availableIPv6:
                description: IPv6 addresses that a new Service could get.
                format: int64
                type: integer
              linkPrefix:
                description: Only with the annotation metallb.io/prefix-from-interface.
                properties:
                  current:
                    description: The prefix that Services get.
                    properties:
                      prefix:
                        description: A /64.
                        type: string
                      since:
                        description: When it was chosen.
                        format: date-time
                        type: string
                      validUntil:
                        description: Its valid lifetime lasts at least until then.
                        format: date-time
                        type: string
                    required:
                    - prefix
                    - since
                    - validUntil
                    type: object
                  old:
                    description: Prefixes that Services still have.
                    items:
                      description: An old prefix.
                      properties:
                        prefix:
                          description: A /64.
                          type: string
                        since:
                          description: When it was replaced.
                          format: date-time
                          type: string
                        validUntil:
                          description: Its valid lifetime lasts at least until then.
                          format: date-time
                          type: string
                      required:
                      - prefix
                      - since
                      - validUntil
                      type: object
                    type: array
                  passedOver:
                    description: Prefixes that were already advertised when the current
                      one was chosen.
                    items:
                      type: string
                    type: array
                  routers:
                    description: Link-local addresses of the routers that advertise
                      the current prefix.
                    items:
                      type: string
                    type: array
                required:
                - current
                type: object
            required:
            - assignedIPv4
            - assignedIPv6
            - availableIPv4
            - availableIPv6
            type: object
        required:
        - spec
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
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
  - additionalPrinterColumns:
    - jsonPath: .spec.ipAddressPools
      name: IPAddressPools
      type: string
    - jsonPath: .spec.ipAddressPoolSelectors
      name: IPAddressPool Selectors
      type: string
    - jsonPath: .spec.interfaces
      name: Interfaces
      type: string
    - jsonPath: .spec.nodeSelectors
      name: Node Selectors
      priority: 10
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Announces addresses of pools on the local network, by ARP and
          NDP.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Which pools are announced, from where and for which services.
            properties:
              interfaces:
                description: Names of the interfaces to announce from; empty means
                  every interface.
                items:
                  type: string
                type: array
              ipAddressPoolSelectors:
                description: Pools to announce, by label.
                items:
                  description: Label selector; {} matches everything.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In, NotIn, Exists or DoesNotExist.
                            type: string
                          values:
                            description: Values for In and NotIn; empty for the other
                              operators.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
              ipAddressPools:
                description: Pools to announce, by name. Without names and selectors
                  every pool is announced.
                items:
                  type: string
                type: array
              nodeSelectors:
                description: Nodes that may announce; empty means every node.
                items:
                  description: Label selector; {} matches everything.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In, NotIn, Exists or DoesNotExist.
                            type: string
                          values:
                            description: Values for In and NotIn; empty for the other
                              operators.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
              preferredNodeSelectors:
                description: Nodes that are preferred for announcing; the weights
                  of all matching entries are added.
                items:
                  description: A preference for some nodes in the election of the
                    announcing node.
                  properties:
                    preference:
                      description: The nodes that get the weight; {} is every node.
                      properties:
                        matchExpressions:
                          description: Requirements that must all hold.
                          items:
                            description: One requirement on a label.
                            properties:
                              key:
                                description: Label key.
                                type: string
                              operator:
                                description: In, NotIn, Exists or DoesNotExist.
                                type: string
                              values:
                                description: Values for In and NotIn; empty for the
                                  other operators.
                                items:
                                  type: string
                                type: array
                                x-kubernetes-list-type: atomic
                            required:
                            - key
                            - operator
                            type: object
                          type: array
                          x-kubernetes-list-type: atomic
                        matchLabels:
                          additionalProperties:
                            type: string
                          description: Labels that must all be present with these
                            values.
                          type: object
                      type: object
                      x-kubernetes-map-type: atomic
                    weight:
                      description: Weight of a matching node.
                      format: int32
                      maximum: 100
                      minimum: 1
                      type: integer
                  required:
                  - preference
                  - weight
                  type: object
                type: array
              serviceSelectors:
                description: Only services with matching labels; empty means every
                  service.
                items:
                  description: Label selector; {} matches everything.
                  properties:
                    matchExpressions:
                      description: Requirements that must all hold.
                      items:
                        description: One requirement on a label.
                        properties:
                          key:
                            description: Label key.
                            type: string
                          operator:
                            description: In, NotIn, Exists or DoesNotExist.
                            type: string
                          values:
                            description: Values for In and NotIn; empty for the other
                              operators.
                            items:
                              type: string
                            type: array
                            x-kubernetes-list-type: atomic
                        required:
                        - key
                        - operator
                        type: object
                      type: array
                      x-kubernetes-list-type: atomic
                    matchLabels:
                      additionalProperties:
                        type: string
                      description: Labels that must all be present with these values.
                      type: object
                  type: object
                  x-kubernetes-map-type: atomic
                type: array
            type: object
          status:
            description: Not used.
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: metallbs.metallb.io
spec:
  group: metallb.io
  names:
    kind: MetalLB
    listKind: MetalLBList
    plural: metallbs
    singular: metallb
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.conditions[?(@.type=="Available")].status
      name: Available
      type: string
    - jsonPath: .status.conditions[?(@.type=="Degraded")].status
      name: Degraded
      type: string
    - jsonPath: .status.conditions[?(@.type=="Progressing")].status
      name: Progressing
      type: string
    - jsonPath: .metadata.creationTimestamp
      name: Age
      type: date
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: An installation of MetalLB. Its name must be metallb.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: What to install.
            properties:
              allowDowngrade:
                description: Replace a newer release even if that downgrades frr-k8s
                  or drops fields of stored objects.
                type: boolean
              avoidDeadNodes:
                description: Send no new connection to the Pods of a dead node. Uses
                  the same DaemonSet.
                type: boolean
              bgpBackend:
                description: 'Which component runs BGP. Empty: the operator''s default.'
                enum:
                - native
                - frr
                - frr-k8s
                - frr-k8s-external
                type: string
              controllerConfig:
                description: How the Pods of the controller run.
                properties:
                  affinity:
                    description: Affinity of the Pods, in place of the default one.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  annotations:
                    additionalProperties:
                      type: string
                    description: Further annotations of the Pods.
                    type: object
                  priorityClassName:
                    description: PriorityClass of the Pods.
                    type: string
                  resources:
                    description: Requests and limits of the container controller.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  runtimeClassName:
                    description: RuntimeClass of the Pods.
                    type: string
                type: object
              controllerNodeSelector:
                additionalProperties:
                  type: string
                description: Labels of the nodes that may run the controller.
                type: object
              controllerTolerations:
                description: Taints that the controller tolerates.
                items:
                  description: A taint of nodes that the Pods tolerate.
                  properties:
                    effect:
                      description: NoSchedule, PreferNoSchedule or NoExecute; empty
                        for every effect.
                      type: string
                    key:
                      description: Key of the taint; empty for every key, with the
                        operator Exists.
                      type: string
                    operator:
                      description: Equal (the default) or Exists.
                      type: string
                    tolerationSeconds:
                      description: How long the Pod stays on a node with this taint;
                        only with the effect NoExecute.
                      format: int64
                      type: integer
                    value:
                      description: Value of the taint, with the operator Equal.
                      type: string
                  type: object
                type: array
              endpointRemovalDelay:
                description: 'A node that is back within this time keeps its endpoints
                  and its UDP flows. Empty: 4s with high availability, and otherwise
                  0s.'
                pattern: ^([0-9]{1,6}(ms|s))?$
                type: string
              fastEndpointRemoval:
                description: Mark the Pods behind load balancers as not ready as soon
                  as their node is dead.
                type: boolean
              frrk8sConfig:
                description: Settings of frr-k8s.
                properties:
                  alwaysBlock:
                    description: CIDRs that frr-k8s never accepts from neighbors.
                    items:
                      type: string
                    type: array
                  namespace:
                    description: The namespace of a frr-k8s that runs already, with
                      the backend frr-k8s-external.
                    type: string
                  secretPassthrough:
                    description: Name the Secret of a peer to an external frr-k8s,
                      instead of copying its password.
                    type: boolean
                type: object
              highAvailability:
                description: Turn on keepConnections, noFailBack, avoidDeadNodes,
                  fastEndpointRemoval and removeBackendEndpoints, except those that
                  are set to false.
                type: boolean
              image:
                description: Not used. The operator knows the images.
                type: string
              imagePullSecrets:
                description: Secrets with which all Pods that the operator installs
                  pull their images.
                items:
                  description: The login for a registry.
                  properties:
                    name:
                      description: Name of a Secret in MetalLB's namespace.
                      type: string
                  required:
                  - name
                  type: object
                type: array
              keepConnections:
                description: Keep TCP connections open when their address moves. Adds
                  a DaemonSet with NET_ADMIN.
                type: boolean
              loadBalancerClass:
                description: 'Handle only Services of this load balancer class; empty:
                  only Services without one.'
                pattern: ^([a-z0-9A-Z]([-a-z0-9A-Z_./]*[a-z0-9A-Z])?)?$
                type: string
              logLevel:
                description: How much all components log; default info.
                enum:
                - all
                - debug
                - info
                - warn
                - error
                - none
                type: string
              noFailBack:
                description: A node keeps its layer 2 addresses when an equally good
                  node returns or joins.
                type: boolean
              nodeAgentResources:
                description: Requests and limits of the node agent.
                type: object
                x-kubernetes-preserve-unknown-fields: true
              nodeSelector:
                additionalProperties:
                  type: string
                description: Labels of the nodes that run a speaker.
                type: object
              ping:
                description: Load balancer addresses answer ping, and refuse unused
                  ports. Uses the same DaemonSet.
                type: boolean
              removeBackendEndpoints:
                description: Extend fastEndpointRemoval to the back ends of Ingresses,
                  Gateway API routes and IngressRoutes.
                type: boolean
              returnPath:
                description: Send replies to the router that the request came from.
                  Uses the same DaemonSet.
                type: boolean
              speakerConfig:
                description: How the Pods of the speaker run.
                properties:
                  affinity:
                    description: Affinity of the Pods, in place of the default one.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  annotations:
                    additionalProperties:
                      type: string
                    description: Further annotations of the Pods.
                    type: object
                  priorityClassName:
                    description: PriorityClass of the Pods.
                    type: string
                  resources:
                    description: Requests and limits of the container speaker.
                    type: object
                    x-kubernetes-preserve-unknown-fields: true
                  runtimeClassName:
                    description: RuntimeClass of the Pods.
                    type: string
                type: object
              speakerGratuitousARPInterval:
                description: How often gratuitous ARP and NDP are repeated, such as
                  30s; default never.
                pattern: ^(0|([0-9]+([.][0-9]+)?(ns|us|ms|s|m|h))*)$
                type: string
              speakerTolerations:
                description: Taints that the speakers tolerate, besides those of control
                  plane nodes.
                items:
                  description: A taint of nodes that the Pods tolerate.
                  properties:
                    effect:
                      description: NoSchedule, PreferNoSchedule or NoExecute; empty
                        for every effect.
                      type: string
                    key:
                      description: Key of the taint; empty for every key, with the
                        operator Exists.
                      type: string
                    operator:
                      description: Equal (the default) or Exists.
                      type: string
                    tolerationSeconds:
                      description: How long the Pod stays on a node with this taint;
                        only with the effect NoExecute.
                      format: int64
                      type: integer
                    value:
                      description: Value of the taint, with the operator Equal.
                      type: string
                  type: object
                type: array
            type: object
          status:
            description: State of the installation.
            properties:
              conditions:
                description: Available, Upgradeable, Progressing and Degraded.
                items:
                  description: One aspect of the state.
                  properties:
                    lastTransitionTime:
                      description: When the status changed last.
                      format: date-time
                      type: string
                    message:
                      description: What is wrong; empty when nothing is.
                      maxLength: 32768
                      type: string
                    observedGeneration:
                      description: Generation the condition is about; not set.
                      format: int64
                      minimum: 0
                      type: integer
                    reason:
                      description: Why, in one word.
                      maxLength: 1024
                      minLength: 1
                      pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      type: string
                    status:
                      description: True, False or Unknown.
                      enum:
                      - "True"
                      - "False"
                      - Unknown
                      type: string
                    type:
                      description: What the condition is about.
                      maxLength: 316
                      pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                      type: string
                  required:
                  - lastTransitionTime
                  - message
                  - reason
                  - status
                  - type
                  type: object
                type: array
                x-kubernetes-list-map-keys:
                - type
                x-kubernetes-list-type: map
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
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
  - additionalPrinterColumns:
    - jsonPath: .status.node
      name: Node
      type: string
    - jsonPath: .status.serviceName
      name: Service Name
      type: string
    - jsonPath: .status.serviceNamespace
      name: Service Namespace
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Lists the peers to which a node announces a service.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Not used.
            type: object
          status:
            description: Who announces the service to whom; written by the speaker.
            properties:
              node:
                description: The announcing node.
                type: string
                x-kubernetes-validations:
                - message: Value is immutable
                  rule: self == oldSelf
              peers:
                description: Names of the BGPPeers the service is meant to be announced
                  to from the node.
                items:
                  type: string
                type: array
              serviceName:
                description: Name of the service.
                type: string
                x-kubernetes-validations:
                - message: Value is immutable
                  rule: self == oldSelf
              serviceNamespace:
                description: Namespace of the service.
                type: string
                x-kubernetes-validations:
                - message: Value is immutable
                  rule: self == oldSelf
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: servicel2statuses.metallb.io
spec:
  group: metallb.io
  names:
    kind: ServiceL2Status
    listKind: ServiceL2StatusList
    plural: servicel2statuses
    singular: servicel2status
  scope: Namespaced
  versions:
  - additionalPrinterColumns:
    - jsonPath: .status.node
      name: Allocated Node
      type: string
    - jsonPath: .status.serviceName
      name: Service Name
      type: string
    - jsonPath: .status.serviceNamespace
      name: Service Namespace
      type: string
    name: v1beta1
    schema:
      openAPIV3Schema:
        description: Names the node that announces a service in layer 2 mode.
        properties:
          apiVersion:
            description: Versioned schema of this representation of the object.
            type: string
          kind:
            description: REST resource that this object represents.
            type: string
          metadata:
            type: object
          spec:
            description: Not used.
            type: object
          status:
            description: Who announces the service; written by the speaker.
            properties:
              interfaces:
                description: Interfaces the address is announced from; absent when
                  all are used.
                items:
                  description: An interface.
                  properties:
                    name:
                      description: Name of the interface.
                      type: string
                  type: object
                type: array
              node:
                description: The node that answers for the service.
                type: string
                x-kubernetes-validations:
                - message: Value is immutable
                  rule: self == oldSelf
              serviceName:
                description: Name of the service.
                type: string
                x-kubernetes-validations:
                - message: Value is immutable
                  rule: self == oldSelf
              serviceNamespace:
                description: Namespace of the service.
                type: string
                x-kubernetes-validations:
                - message: Value is immutable
                  rule: self == oldSelf
            type: object
        type: object
    served: true
    storage: true
    subresources:
      status: {}
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app: metallb
    component: controller
  name: controller
  namespace: metallb-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-daemon
  namespace: metallb-system
---
apiVersion: v1
automountServiceAccountToken: false
kind: ServiceAccount
metadata:
  labels:
    app: metallb
  name: metallbctl
  namespace: metallb-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app: metallb
  name: operator
  namespace: metallb-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app: metallb
    component: return-path
  name: return-path
  namespace: metallb-system
---
apiVersion: v1
kind: ServiceAccount
metadata:
  labels:
    app: metallb
    component: speaker
  name: speaker
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: metallb
  name: controller
  namespace: metallb-system
rules:
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - create
  - patch
  - update
- apiGroups:
  - apps
  resourceNames:
  - controller
  resources:
  - deployments
  verbs:
  - get
- apiGroups:
  - metallb.io
  resources:
  - ipaddresspools/status
  verbs:
  - update
- apiGroups:
  - metallb.io
  resources:
  - servicel2statuses
  verbs:
  - list
  - watch
- apiGroups:
  - metallb.io
  resources:
  - dhcpleases
  verbs:
  - create
  - delete
  - list
  - patch
  - watch
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-daemon-role
  namespace: metallb-system
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - secrets
  verbs:
  - get
  - list
  - watch
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-nodestate-cleaner-role
  namespace: metallb-system
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - frrnodestates
  verbs:
  - get
  - list
  - watch
  - delete
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: metallb
  name: metallbctl-connect
  namespace: metallb-system
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
  - list
- apiGroups:
  - ""
  resources:
  - pods/portforward
  verbs:
  - get
  - create
- apiGroups:
  - metallb.io
  resources:
  - configurationstates
  verbs:
  - get
  - list
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: metallb
  name: metallbctl-token
  namespace: metallb-system
rules:
- apiGroups:
  - ""
  resourceNames:
  - metallbctl
  resources:
  - serviceaccounts/token
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: metallb
  name: operator
  namespace: metallb-system
rules:
- apiGroups:
  - metallb.io
  resources:
  - metallbs
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - metallb.io
  resources:
  - metallbs/status
  verbs:
  - patch
- apiGroups:
  - apps
  resources:
  - deployments
  - daemonsets
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - ""
  resources:
  - configmaps
  - secrets
  - services
  verbs:
  - create
  - delete
  - get
  - list
  - patch
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
- apiGroups:
  - metallb.io
  resources:
  - bfdprofiles
  - bgpadvertisements
  - bgppeers
  - communities
  - ipaddresspools
  - l2advertisements
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - limitranges
  - resourcequotas
  verbs:
  - list
- apiGroups:
  - coordination.k8s.io
  resources:
  - leases
  verbs:
  - create
  - get
  - update
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: metallb
  name: pod-lister
  namespace: metallb-system
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - list
  - get
  - watch
- apiGroups:
  - ""
  resources:
  - secrets
  - configmaps
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - metallb.io
  resources:
  - bfdprofiles
  - bgppeers
  - l2advertisements
  - bgpadvertisements
  - ipaddresspools
  - communities
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - metallb.io
  resources:
  - servicebgpstatuses
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - metallb.io
  resources:
  - servicebgpstatuses/status
  verbs:
  - patch
- apiGroups:
  - metallb.io
  resources:
  - dhcpleases
  verbs:
  - list
  - watch
- apiGroups:
  - metallb.io
  resources:
  - dhcpleases/status
  verbs:
  - update
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - bgpsessionstates
  verbs:
  - create
  - delete
  - patch
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - bgpsessionstates/status
  verbs:
  - patch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  labels:
    app: metallb
    component: return-path
  name: return-path
  namespace: metallb-system
rules:
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
- apiGroups:
  - apps
  resourceNames:
  - return-path
  resources:
  - daemonsets
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - metallb.io
  resources:
  - bgppeers
  - bgpadvertisements
  - ipaddresspools
  verbs:
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-daemon-role
rules:
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - admissionregistration.k8s.io
  resources:
  - validatingwebhookconfigurations
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - frr-k8s-validating-webhook-configuration
  resources:
  - validatingwebhookconfigurations
  verbs:
  - update
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - bgpsessionstates
  - frrnodestates
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - update
  - watch
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - bgpsessionstates/status
  - frrnodestates/status
  verbs:
  - get
  - patch
  - update
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - frrconfigurations
  - frrk8sconfigurations
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-metrics-reader
rules:
- nonResourceURLs:
  - /metrics
  verbs:
  - get
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-proxy-role
rules:
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: metallb
  name: metallb-system:controller
rules:
- apiGroups:
  - ""
  resources:
  - services
  - namespaces
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - nodes
  verbs:
  - list
  - watch
- apiGroups:
  - networking.k8s.io
  resources:
  - servicecidrs
  verbs:
  - list
- apiGroups:
  - ""
  resources:
  - services/status
  verbs:
  - update
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - admissionregistration.k8s.io
  resources:
  - validatingwebhookconfigurations
  verbs:
  - list
  - watch
- apiGroups:
  - apiextensions.k8s.io
  resources:
  - customresourcedefinitions
  verbs:
  - list
  - watch
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - metallb-webhook-configuration
  resources:
  - validatingwebhookconfigurations
  verbs:
  - get
  - patch
  - update
- apiGroups:
  - apiextensions.k8s.io
  resourceNames:
  - bgppeers.metallb.io
  resources:
  - customresourcedefinitions
  verbs:
  - get
  - patch
  - update
- apiGroups:
  - metallb.io
  resources:
  - configurationstates
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - metallb.io
  resources:
  - configurationstates/status
  verbs:
  - patch
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - metallb-system-controller
  resources:
  - validatingadmissionpolicies
  verbs:
  - use
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: metallb
  name: metallb-system:fast-endpoint-removal
rules:
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - pods
  verbs:
  - get
- apiGroups:
  - ""
  resources:
  - pods/status
  verbs:
  - patch
- apiGroups:
  - apps
  resources:
  - daemonsets
  - statefulsets
  verbs:
  - get
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - metallb-system-fast-endpoint-removal
  resources:
  - validatingadmissionpolicies
  verbs:
  - use
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: metallb
  name: metallb-system:metallbctl
rules:
- nonResourceURLs:
  - /debug/v1/state
  - /metrics
  verbs:
  - get
- nonResourceURLs:
  - /debug/v1/probe
  verbs:
  - get
  - post
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: metallb
  name: metallb-system:operator
rules:
- apiGroups:
  - ""
  resourceNames:
  - metallb-system
  resources:
  - namespaces
  verbs:
  - get
- apiGroups:
  - admissionregistration.k8s.io
  resources:
  - validatingwebhookconfigurations
  verbs:
  - create
  - list
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - metallb-webhook-configuration
  - frr-k8s-validating-webhook-configuration
  resources:
  - validatingwebhookconfigurations
  verbs:
  - delete
  - patch
- apiGroups:
  - rbac.authorization.k8s.io
  resources:
  - clusterrolebindings
  verbs:
  - list
- apiGroups:
  - rbac.authorization.k8s.io
  resourceNames:
  - metallb-system:fast-endpoint-removal
  - metallb-system:remove-backend-endpoints
  resources:
  - clusterrolebindings
  verbs:
  - create
  - delete
  - patch
- apiGroups:
  - rbac.authorization.k8s.io
  resourceNames:
  - metallb-system:fast-endpoint-removal
  - metallb-system:remove-backend-endpoints
  resources:
  - clusterroles
  verbs:
  - bind
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: metallb
  name: metallb-system:remove-backend-endpoints
rules:
- apiGroups:
  - networking.k8s.io
  resources:
  - ingresses
  verbs:
  - list
  - watch
- apiGroups:
  - gateway.networking.k8s.io
  resources:
  - httproutes
  - grpcroutes
  - referencegrants
  verbs:
  - list
  - watch
- apiGroups:
  - traefik.io
  resources:
  - ingressroutes
  verbs:
  - list
  - watch
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - patch
- apiGroups:
  - admissionregistration.k8s.io
  resourceNames:
  - metallb-system-remove-backend-endpoints
  resources:
  - validatingadmissionpolicies
  verbs:
  - use
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: metallb
    component: return-path
  name: metallb-system:return-path
rules:
- apiGroups:
  - ""
  resources:
  - services
  - nodes
  verbs:
  - list
  - watch
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata:
  labels:
    app: metallb
  name: metallb-system:speaker
rules:
- apiGroups:
  - metallb.io
  resources:
  - servicel2statuses
  - configurationstates
  verbs:
  - create
  - delete
  - get
  - list
  - patch
  - watch
- apiGroups:
  - metallb.io
  resources:
  - servicel2statuses/status
  - configurationstates/status
  verbs:
  - patch
- apiGroups:
  - ""
  resources:
  - services
  - nodes
  - namespaces
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - discovery.k8s.io
  resources:
  - endpointslices
  verbs:
  - get
  - list
  - watch
- apiGroups:
  - ""
  resources:
  - events
  verbs:
  - create
  - patch
- apiGroups:
  - authentication.k8s.io
  resources:
  - tokenreviews
  verbs:
  - create
- apiGroups:
  - authorization.k8s.io
  resources:
  - subjectaccessreviews
  verbs:
  - create
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - frrconfigurations
  verbs:
  - create
  - delete
  - get
  - list
  - update
  - watch
- apiGroups:
  - frrk8s.metallb.io
  resources:
  - bgpsessionstates
  - frrnodestates
  verbs:
  - get
  - list
  - watch
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app: metallb
  name: controller
  namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: controller
subjects:
- kind: ServiceAccount
  name: controller
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-daemon-rolebinding
  namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: frr-k8s-daemon-role
subjects:
- kind: ServiceAccount
  name: frr-k8s-daemon
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-nodestate-cleaner-rolebinding
  namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: frr-k8s-nodestate-cleaner-role
subjects:
- kind: ServiceAccount
  name: frr-k8s-daemon
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app: metallb
  name: operator
  namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: operator
subjects:
- kind: ServiceAccount
  name: operator
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app: metallb
  name: pod-lister
  namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: pod-lister
subjects:
- kind: ServiceAccount
  name: controller
  namespace: metallb-system
- kind: ServiceAccount
  name: speaker
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  labels:
    app: metallb
    component: return-path
  name: return-path
  namespace: metallb-system
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: return-path
subjects:
- kind: ServiceAccount
  name: return-path
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-daemon-rolebinding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: frr-k8s-daemon-role
subjects:
- kind: ServiceAccount
  name: frr-k8s-daemon
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app: frr-k8s
  name: frr-k8s-proxy-rolebinding
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: frr-k8s-proxy-role
subjects:
- kind: ServiceAccount
  name: frr-k8s-daemon
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app: metallb
  name: metallb-system:controller
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb-system:controller
subjects:
- kind: ServiceAccount
  name: controller
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app: metallb
  name: metallb-system:metallbctl
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb-system:metallbctl
subjects:
- kind: ServiceAccount
  name: metallbctl
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app: metallb
  name: metallb-system:operator
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb-system:operator
subjects:
- kind: ServiceAccount
  name: operator
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app: metallb
    component: return-path
  name: metallb-system:return-path
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb-system:return-path
subjects:
- kind: ServiceAccount
  name: return-path
  namespace: metallb-system
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRoleBinding
metadata:
  labels:
    app: metallb
  name: metallb-system:speaker
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: ClusterRole
  name: metallb-system:speaker
subjects:
- kind: ServiceAccount
  name: speaker
  namespace: metallb-system
---
apiVersion: scheduling.k8s.io/v1
description: The controllers of MetalLB, which wait for room and evict no other Pod.
kind: PriorityClass
metadata:
  labels:
    app: metallb
  name: metallb-system-controller
preemptionPolicy: Never
value: 1000000000
---
apiVersion: scheduling.k8s.io/v1
description: The Pods of MetalLB, which bring the traffic of load balancers to a node.
kind: PriorityClass
metadata:
  labels:
    app: metallb
  name: metallb-system-speaker
value: 1000000000
---
apiVersion: apps/v1
kind: Deployment
metadata:
  labels:
    app: metallb
    component: operator
  name: operator
  namespace: metallb-system
spec:
  selector:
    matchLabels:
      app: metallb
      component: operator
  template:
    metadata:
      labels:
        app: metallb
        component: operator
    spec:
      containers:
      - args:
        - --port=9120
        - --log-level=info
        command:
        - node
        - /metallb/dist/metallb.js
        - operator
        env:
        - name: METALLB_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: OPERATOR_NAMESPACE
          valueFrom:
            fieldRef:
              fieldPath: metadata.namespace
        - name: CONTROLLER_IMAGE
          value: placeholder.invalid/metallb-ts/controller:0.10.0
        - name: SPEAKER_IMAGE
          value: placeholder.invalid/metallb-ts/speaker:0.10.0
        image: placeholder.invalid/metallb-ts/controller:0.10.0
        livenessProbe:
          httpGet:
            path: /healthz
            port: 17472
          initialDelaySeconds: 10
          periodSeconds: 10
          timeoutSeconds: 10
        name: operator
        ports:
        - containerPort: 9120
          name: metricshttps
        readinessProbe:
          httpGet:
            path: /readyz
            port: 17472
          periodSeconds: 10
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
      nodeSelector:
        kubernetes.io/os: linux
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
      serviceAccountName: operator
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app: metallb
  name: metallb-system-controller
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.userInfo.?username.orValue('').startsWith('system:serviceaccount:')
      && authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').name('metallb-system-controller').check('use').allowed()
      && !authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').check('use').allowed()
    name: controller
  matchConstraints:
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - services/status
      scope: '*'
    - apiGroups:
      - admissionregistration.k8s.io
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - validatingwebhookconfigurations
      scope: '*'
    - apiGroups:
      - apiextensions.k8s.io
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - customresourcedefinitions
      scope: '*'
  validations:
  - expression: '[variables.new.metadata, variables.old.metadata].all(fields, fields.all(name,
      name in [''annotations'', ''generation'', ''managedFields''] || variables.new.metadata[?name]
      == variables.old.metadata[?name]))'
    message: MetalLB's controller may only write the status of Services, annotations,
      and the caBundle of its webhooks
  - expression: request.resource.resource != 'validatingwebhookconfigurations' ||
      size(variables.new.webhooks) == size(variables.old.webhooks) && variables.new.webhooks.all(a,
      variables.old.webhooks.exists(b, [a.clientConfig.?service, a.clientConfig.?url]
      == [b.clientConfig.?service, b.clientConfig.?url] && [a, b].all(fields, fields.all(name,
      name == 'clientConfig' || a[?name] == b[?name]))))
    message: MetalLB's controller may only write the status of Services, annotations,
      and the caBundle of its webhooks
  - expression: request.resource.resource != 'customresourcedefinitions' || [variables.new.spec,
      variables.old.spec].all(fields, fields.all(name, name in ['conversion'] || variables.new.spec[?name]
      == variables.old.spec[?name])) && [variables.new.spec.conversion, variables.old.spec.conversion].all(fields,
      fields.all(name, name in ['webhook'] || variables.new.spec.conversion[?name]
      == variables.old.spec.conversion[?name])) && [variables.new.spec.conversion.webhook,
      variables.old.spec.conversion.webhook].all(fields, fields.all(name, name in
      ['clientConfig'] || variables.new.spec.conversion.webhook[?name] == variables.old.spec.conversion.webhook[?name]))
      && [variables.new.spec.conversion.webhook.clientConfig, variables.old.spec.conversion.webhook.clientConfig].all(fields,
      fields.all(name, name in ['caBundle'] || variables.new.spec.conversion.webhook.clientConfig[?name]
      == variables.old.spec.conversion.webhook.clientConfig[?name]))
    message: MetalLB's controller may only write the status of Services, annotations,
      and the caBundle of its webhooks
  variables:
  - expression: dyn(object)
    name: new
  - expression: dyn(oldObject)
    name: old
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app: metallb
  name: metallb-system-fast-endpoint-removal
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.userInfo.?username.orValue('').startsWith('system:serviceaccount:')
      && authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').name('metallb-system-fast-endpoint-removal').check('use').allowed()
      && !authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').check('use').allowed()
    name: controller
  matchConstraints:
    resourceRules:
    - apiGroups:
      - ""
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - pods/status
      scope: '*'
  validations:
  - expression: '[variables.new.metadata, variables.old.metadata].all(fields, fields.all(name,
      name in [''generation'', ''managedFields''] || variables.new.metadata[?name]
      == variables.old.metadata[?name]))'
    message: MetalLB's controller may only mark a Pod as not ready
  - expression: '[variables.new.status, variables.old.status].all(fields, fields.all(name,
      name in [''conditions''] || variables.new.status[?name] == variables.old.status[?name]))'
    message: MetalLB's controller may only mark a Pod as not ready
  - expression: variables.new.status.conditions.filter(c, c.type != 'Ready') == variables.old.status.conditions.filter(c,
      c.type != 'Ready')
    message: MetalLB's controller may only mark a Pod as not ready
  - expression: variables.new.status.conditions.all(c, c.type != 'Ready' || c.status
      == 'False')
    message: MetalLB's controller may only mark a Pod as not ready
  variables:
  - expression: dyn(object)
    name: new
  - expression: dyn(oldObject)
    name: old
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata:
  labels:
    app: metallb
  name: metallb-system-remove-backend-endpoints
spec:
  failurePolicy: Fail
  matchConditions:
  - expression: request.userInfo.?username.orValue('').startsWith('system:serviceaccount:')
      && authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').name('metallb-system-remove-backend-endpoints').check('use').allowed()
      && !authorizer.group('admissionregistration.k8s.io').resource('validatingadmissionpolicies').check('use').allowed()
    name: controller
  matchConstraints:
    resourceRules:
    - apiGroups:
      - discovery.k8s.io
      apiVersions:
      - '*'
      operations:
      - UPDATE
      resources:
      - endpointslices
      scope: '*'
  validations:
  - expression: '[variables.new.metadata, variables.old.metadata].all(fields, fields.all(name,
      name in [''generation'', ''managedFields''] || variables.new.metadata[?name]
      == variables.old.metadata[?name]))'
    message: MetalLB's controller may only change the conditions of endpoints
  - expression: '[variables.new, variables.old].all(fields, fields.all(name, name
      in [''metadata'', ''endpoints''] || variables.new[?name] == variables.old[?name]))'
    message: MetalLB's controller may only change the conditions of endpoints
  - expression: variables.new.endpoints.map(e, [e.?addresses, e.?hostname, e.?nodeName,
      e.?zone, e.?targetRef, e.?hints]) == variables.old.endpoints.map(e, [e.?addresses,
      e.?hostname, e.?nodeName, e.?zone, e.?targetRef, e.?hints])
    message: MetalLB's controller may only change the conditions of endpoints
  variables:
  - expression: dyn(object)
    name: new
  - expression: dyn(oldObject)
    name: old
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app: metallb
  name: metallb-system-controller
spec:
  policyName: metallb-system-controller
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app: metallb
  name: metallb-system-fast-endpoint-removal
spec:
  policyName: metallb-system-fast-endpoint-removal
  validationActions:
  - Deny
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata:
  labels:
    app: metallb
  name: metallb-system-remove-backend-endpoints
spec:
  policyName: metallb-system-remove-backend-endpoints
  validationActions:
  - Deny
