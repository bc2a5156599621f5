# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: bfdprofiles.metallb.io
  {{- if .Values.keep }}
  annotations: { helm.sh/resource-policy: keep }
  {{- end }}
spec:
  group: metallb.io
  names:
    kind: BFDProfile
    listKind: BFDProfileList
    plural: bfdprofiles
    singular: bfdprofile
  scope: Namespaced
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Passive Mode
          type: boolean
          jsonPath: .spec.passiveMode
        - name: Transmit Interval
          type: integer
          jsonPath: .spec.transmitInterval
        - name: Receive Interval
          type: integer
          jsonPath: .spec.receiveInterval
        - name: Multiplier
          type: integer
          jsonPath: .spec.detectMultiplier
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
                detectMultiplier:
                  type: integer
                  format: int32
                  description: Packets that may be lost before the session is down; 3 if not set.
                  minimum: 2
                  maximum: 255
                receiveInterval:
                  type: integer
                  format: int32
                  description: Shortest interval between packets that can be received, milliseconds; 300 if not set.
                  minimum: 10
                  maximum: 60000
                transmitInterval:
                  type: integer
                  format: int32
                  description: Shortest interval between packets that are sent, milliseconds; 300 if not set.
                  minimum: 10
                  maximum: 60000
                minimumTtl:
                  type: integer
                  format: int32
                  description: "Multihop sessions only: lowest TTL that is accepted."
                  minimum: 1
                  maximum: 254
                echoInterval:
                  type: integer
                  format: int32
                  description: Shortest interval between echo packets that can be handled, milliseconds.
                  minimum: 10
                  maximum: 60000
                echoMode:
                  type: boolean
                  description: Send echo packets; not possible with IPv6.
                passiveMode:
                  type: boolean
                  description: Wait for the peer to start the session.
              description: Timers and modes of the BFD session.
            status:
              type: object
              description: Not used.
          description: Settings of BFD sessions, for BGPPeers to refer to.
      subresources:
        status: {}
