# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: configurationstates.metallb.io
  {{- if .Values.keep }}
  annotations: { helm.sh/resource-policy: keep }
  {{- end }}
spec:
  group: metallb.io
  names:
    kind: ConfigurationState
    listKind: ConfigurationStateList
    plural: configurationstates
    singular: configurationstate
  scope: Namespaced
  versions:
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Result
          type: string
          jsonPath: .status.result
        - name: ErrorSummary
          type: string
          jsonPath: .status.errorSummary
        - name: Age
          type: date
          jsonPath: .metadata.creationTimestamp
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
            status:
              type: object
              properties:
                conditions:
                  type: array
                  items:
                    type: object
                    properties:
                      lastTransitionTime:
                        type: string
                        description: When the status changed last.
                        format: date-time
                      message:
                        type: string
                        description: What is wrong; empty when nothing is.
                        maxLength: 32768
                      observedGeneration:
                        type: integer
                        format: int64
                        minimum: 0
                        description: Generation the condition is about; not set.
                      reason:
                        type: string
                        description: Why, in one word.
                        minLength: 1
                        maxLength: 1024
                        pattern: ^[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?$
                      status:
                        type: string
                        description: True, False or Unknown.
                        enum:
                          - "True"
                          - "False"
                          - Unknown
                      type:
                        type: string
                        description: What the condition is about.
                        maxLength: 316
                        pattern: ^([a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*/)?(([A-Za-z0-9][-A-Za-z0-9_.]*)?[A-Za-z0-9])$
                    description: One aspect of the state.
                    required:
                      - lastTransitionTime
                      - message
                      - reason
                      - status
                      - type
                  description: One entry for each reconciler.
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
                errorSummary:
                  type: string
                  description: What is wrong; empty when the configuration is valid.
                result:
                  type: string
                  description: Whether the configuration is valid.
                  enum:
                    - Valid
                    - Invalid
                    - Unknown
              description: Result of reading the configuration.
          description: The state of the configuration as one component sees it.
      subresources:
        status: {}
