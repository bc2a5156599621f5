# Written by tools/generate/crds.ts from src/api; change it there.
apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata:
  name: communities.metallb.io
  {{- if .Values.keep }}
  annotations: { helm.sh/resource-policy: keep }
  {{- end }}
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
      served: true
      storage: true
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
                communities:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: The alias.
                      value:
                        type: string
                        description: "The community: A:B, or large:A:B:C for a large one."
                    description: One alias.
                  description: The aliases; unique over all Community objects.
              description: The aliases.
            status:
              type: object
              description: Not used.
          description: Names for BGP communities, usable in every BGPAdvertisement.
      subresources:
        status: {}
