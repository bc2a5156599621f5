# Written by tools/generate/crds.ts from src/api; change it there.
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
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Node
          type: string
          jsonPath: .status.node
        - name: Peer
          type: string
          jsonPath: .status.peer
        - name: VRF
          type: string
          jsonPath: .status.vrf
        - name: BGP
          type: string
          jsonPath: .status.bgpStatus
        - name: BFD
          type: string
          jsonPath: .status.bfdStatus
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
                bfdStatus:
                  type: string
                  description: "State of the BFD session: Up, Down, or N/A where there is none."
                bgpStatus:
                  type: string
                  description: "State of the BGP session: Idle, Connect, Active, OpenSent, OpenConfirm or Established."
                node:
                  type: string
                  description: The node that has the session.
                peer:
                  type: string
                  description: Address or interface of the peer, with dashes for the colons of IPv6.
                vrf:
                  type: string
                  description: VRF of the session; empty for the default one.
              description: State of the session; written by the speaker, or by frr-k8s in the frr-k8s modes.
          description: Exposes the state of a BGP session of a node.
      subresources:
        status: {}
