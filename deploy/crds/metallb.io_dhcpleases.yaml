# Written by tools/generate/crds.ts from src/api; change it there.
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
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Address
          type: string
          jsonPath: .status.address
        - name: Expires
          type: string
          jsonPath: .status.expiresAt
        - name: Node
          type: string
          jsonPath: .status.node
        - name: Problem
          type: string
          jsonPath: .status.reason
        - name: Host Name
          type: string
          jsonPath: .spec.hostName
          priority: 1
        - name: MAC
          type: string
          jsonPath: .spec.mac
          priority: 1
        - name: Server
          type: string
          jsonPath: .status.server
          priority: 1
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
                clientID:
                  type: string
                  description: The client identifier that the DHCP server sees (option 61, type 0).
                  maxLength: 254
                hostName:
                  type: string
                  description: The host name that the DHCP server sees (option 12).
                  maxLength: 63
                interface:
                  type: string
                  description: The interface of the nodes on which DHCP requests are sent.
                mac:
                  type: string
                  description: The hardware address that the DHCP server sees; absent when it is that of the requesting node.
                pool:
                  type: string
                  description: Name of the IPAddressPool.
                release:
                  type: boolean
                  description: No service uses the address any more, and a speaker is to give it back.
                requestedAddress:
                  type: string
                  description: The only address that the service accepts.
                service:
                  type: string
                  description: Namespace and name of the service that the lease was made for. Others may share the address.
              description: Which lease is needed; written by the controller.
            status:
              type: object
              properties:
                address:
                  type: string
                  description: The leased address; absent while there is none.
                expiresAt:
                  type: string
                  description: When the lease ends.
                  format: date-time
                message:
                  type: string
                  description: Why there is no address or it is at risk, as a sentence.
                node:
                  type: string
                  description: The node that renewed the lease last, or that is requesting one.
                previousAddress:
                  type: string
                  description: The address of a lease that was lost. It is requested again.
                reason:
                  type: string
                  description: Why there is no address or it is at risk, as one word.
                rebindAt:
                  type: string
                  description: From when any server may extend the lease (T2).
                  format: date-time
                renewAt:
                  type: string
                  description: When the lease is renewed next (T1).
                  format: date-time
                renewedAt:
                  type: string
                  description: When the lease was granted or renewed last.
                  format: date-time
                server:
                  type: string
                  description: Address of the DHCP server.
                serverMAC:
                  type: string
                  description: MAC of the DHCP server, or of the relay agent in front of it.
              description: What the DHCP server has granted; written by the speakers.
          description: The DHCP lease of an address, for pools with the annotation metallb.io/dhcp-interface.
      subresources:
        status: {}
