# Written by tools/generate/manifests.ts from deploy/native; change it there.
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
apiVersion: v1
data:
  excludel2.yaml: |
    {"announcedInterfacesToExclude": ["^docker.*", "^cbr.*", "^dummy.*", "^virbr.*", "^lxcbr.*", "^veth.*", "^lo$", "^cali.*", "^tunl.*", "^flannel.*", "^kube-ipvs.*", "^cni.*", "^nodelocaldns.*", "^lxc.*"]}
kind: ConfigMap
metadata:
  labels:
    app: metallb
  name: metallb-excludel2
  namespace: metallb-system
---
apiVersion: v1
kind: Secret
metadata:
  labels:
    app: metallb
  name: metallb-webhook-cert
  namespace: metallb-system
---
apiVersion: v1
kind: Service
metadata:
  labels:
    app: metallb
  name: metallb-webhook-service
  namespace: metallb-system
spec:
  ports:
  - port: 443
    targetPort: 9443
  selector:
    app: metallb
    component: controller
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
    component: controller
  name: controller
  namespace: metallb-system
spec:
  minReadySeconds: 2
  replicas: 2
  revisionHistoryLimit: 3
  selector:
    matchLabels:
      app: metallb
      component: controller
  strategy:
    rollingUpdate:
      maxSurge: 0
      maxUnavailable: 1
    type: RollingUpdate
  template:
    metadata:
      annotations:
        prometheus.io/port: "9120"
        prometheus.io/scheme: https
        prometheus.io/scrape: "true"
      labels:
        app: metallb
        component: controller
    spec:
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
          - podAffinityTerm:
              labelSelector:
                matchLabels:
                  app: metallb
                  component: controller
              topologyKey: kubernetes.io/hostname
            weight: 100
      containers:
      - args:
        - --port=9120
        - --log-level=info
        env:
        - name: METALLB_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: METALLB_ML_SECRET_NAME
          value: memberlist
        - name: METALLB_DEPLOYMENT
          value: controller
        image: placeholder.invalid/metallb-ts/controller:0.10.0
        livenessProbe:
          failureThreshold: 3
          httpGet:
            path: /healthz
            port: 17472
          initialDelaySeconds: 10
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
        name: controller
        ports:
        - containerPort: 9120
          name: metricshttps
        - containerPort: 9443
          name: webhook-server
        readinessProbe:
          failureThreshold: 3
          httpGet:
            path: /readyz
            port: 17472
          periodSeconds: 5
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 2Gi
          requests:
            memory: "0"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            drop:
            - ALL
          readOnlyRootFilesystem: true
        volumeMounts:
        - mountPath: /tmp/k8s-webhook-server/serving-certs
          name: cert
          readOnly: true
      nodeSelector:
        kubernetes.io/os: linux
      securityContext:
        fsGroup: 65534
        runAsNonRoot: true
        runAsUser: 65534
      serviceAccountName: controller
      terminationGracePeriodSeconds: 15
      volumes:
      - name: cert
        secret:
          defaultMode: 420
          secretName: metallb-webhook-cert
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
apiVersion: apps/v1
kind: DaemonSet
metadata:
  labels:
    app: metallb
    component: speaker
  name: speaker
  namespace: metallb-system
spec:
  selector:
    matchLabels:
      app: metallb
      component: speaker
  template:
    metadata:
      annotations:
        prometheus.io/port: "9120"
        prometheus.io/scheme: https
        prometheus.io/scrape: "true"
      labels:
        app: metallb
        component: speaker
    spec:
      containers:
      - args:
        - --port=9120
        - --log-level=info
        env:
        - name: METALLB_NODE_NAME
          valueFrom:
            fieldRef:
              fieldPath: spec.nodeName
        - name: METALLB_POD_NAME
          valueFrom:
            fieldRef:
              fieldPath: metadata.name
        - name: METALLB_HOST
          valueFrom:
            fieldRef:
              fieldPath: status.hostIP
        - name: METALLB_ML_BIND_ADDR
          valueFrom:
            fieldRef:
              fieldPath: status.podIP
        - name: METALLB_ML_BIND_PORT
          value: "7946"
        - name: METALLB_ML_LABELS
          value: app=metallb,component=speaker
        - name: METALLB_ML_SECRET_KEY_PATH
          value: /etc/ml_secret_key
        image: placeholder.invalid/metallb-ts/speaker:0.10.0
        livenessProbe:
          failureThreshold: 3
          httpGet:
            host: 127.0.0.1
            path: /healthz
            port: 17472
          initialDelaySeconds: 10
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 10
        name: speaker
        ports:
        - containerPort: 9120
          name: metricshttps
        - containerPort: 7946
          name: memberlist-tcp
        - containerPort: 7946
          name: memberlist-udp
          protocol: UDP
        - containerPort: 7947
          name: heartbeat
          protocol: UDP
        readinessProbe:
          failureThreshold: 3
          httpGet:
            host: 127.0.0.1
            path: /readyz
            port: 17472
          periodSeconds: 10
          successThreshold: 1
          timeoutSeconds: 5
        resources:
          limits:
            memory: 2Gi
          requests:
            memory: "0"
        securityContext:
          allowPrivilegeEscalation: false
          capabilities:
            add:
            - NET_RAW
            drop:
            - ALL
          readOnlyRootFilesystem: true
        startupProbe:
          failureThreshold: 30
          httpGet:
            host: 127.0.0.1
            path: /healthz
            port: 17472
          periodSeconds: 5
          timeoutSeconds: 10
        volumeMounts:
        - mountPath: /etc/ml_secret_key
          name: memberlist
        - mountPath: /etc/metallb
          name: metallb-excludel2
          readOnly: true
        - mountPath: /etc/metallb/memberlist
          name: memberlist-config
          readOnly: true
      hostNetwork: true
      nodeSelector:
        kubernetes.io/os: linux
      serviceAccountName: speaker
      terminationGracePeriodSeconds: 5
      tolerations:
      - effect: NoSchedule
        key: node-role.kubernetes.io/master
        operator: Exists
      - effect: NoSchedule
        key: node-role.kubernetes.io/control-plane
        operator: Exists
      volumes:
      - name: memberlist
        secret:
          defaultMode: 420
          secretName: memberlist
      - configMap:
          defaultMode: 292
          name: metallb-excludel2
        name: metallb-excludel2
      - configMap:
          name: metallb-memberlist-config
          optional: true
        name: memberlist-config
  updateStrategy:
    type: RollingUpdate
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata:
  labels:
    app: metallb
  name: metallb-webhook-configuration
webhooks:
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta2-bgppeer
  failurePolicy: Fail
  name: bgppeersvalidationwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta2
    operations:
    - CREATE
    - UPDATE
    resources:
    - bgppeers
  sideEffects: None
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-bfdprofile
  failurePolicy: Fail
  name: bfdprofilevalidationwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta1
    operations:
    - CREATE
    resources:
    - bfdprofiles
  sideEffects: None
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-bfdprofile
  failurePolicy: Ignore
  name: bfdprofiledeletionwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta1
    operations:
    - UPDATE
    - DELETE
    resources:
    - bfdprofiles
  sideEffects: None
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-bgpadvertisement
  failurePolicy: Fail
  name: bgpadvertisementvalidationwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta1
    operations:
    - CREATE
    - UPDATE
    resources:
    - bgpadvertisements
  sideEffects: None
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-community
  failurePolicy: Fail
  name: communityvalidationwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta1
    operations:
    - CREATE
    - UPDATE
    resources:
    - communities
  sideEffects: None
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-ipaddresspool
  failurePolicy: Fail
  name: ipaddresspoolvalidationwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta1
    operations:
    - CREATE
    - UPDATE
    resources:
    - ipaddresspools
  sideEffects: None
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-ipaddresspool
  failurePolicy: Ignore
  name: ipaddresspooldeletionwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta1
    operations:
    - DELETE
    resources:
    - ipaddresspools
  sideEffects: None
  timeoutSeconds: 2
- admissionReviewVersions:
  - v1
  clientConfig:
    service:
      name: metallb-webhook-service
      namespace: metallb-system
      path: /validate-metallb-io-v1beta1-l2advertisement
  failurePolicy: Fail
  name: l2advertisementvalidationwebhook.metallb.io
  rules:
  - apiGroups:
    - metallb.io
    apiVersions:
    - v1beta1
    operations:
    - CREATE
    - UPDATE
    resources:
    - l2advertisements
  sideEffects: None
