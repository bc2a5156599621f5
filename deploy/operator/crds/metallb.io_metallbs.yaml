# Written by tools/generate/crds.ts from src/api; change it there.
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
    - name: v1beta1
      served: true
      storage: true
      additionalPrinterColumns:
        - name: Available
          type: string
          jsonPath: .status.conditions[?(@.type=="Available")].status
        - name: Degraded
          type: string
          jsonPath: .status.conditions[?(@.type=="Degraded")].status
        - name: Progressing
          type: string
          jsonPath: .status.conditions[?(@.type=="Progressing")].status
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
            spec:
              type: object
              properties:
                allowDowngrade:
                  type: boolean
                  description: Replace a newer release even if that downgrades frr-k8s or drops fields of stored objects.
                bgpBackend:
                  type: string
                  description: "Which component runs BGP. Empty: the operator's default."
                  enum:
                    - native
                    - frr
                    - frr-k8s
                    - frr-k8s-external
                controllerConfig:
                  type: object
                  properties:
                    affinity:
                      type: object
                      description: Affinity of the Pods, in place of the default one.
                      x-kubernetes-preserve-unknown-fields: true
                    annotations:
                      type: object
                      additionalProperties: &a1
                        type: string
                      description: Further annotations of the Pods.
                    priorityClassName:
                      type: string
                      description: PriorityClass of the Pods.
                    resources:
                      type: object
                      description: Requests and limits of the container controller.
                      x-kubernetes-preserve-unknown-fields: true
                    runtimeClassName:
                      type: string
                      description: RuntimeClass of the Pods.
                  description: How the Pods of the controller run.
                controllerNodeSelector:
                  type: object
                  additionalProperties: *a1
                  description: Labels of the nodes that may run the controller.
                controllerTolerations:
                  type: array
                  items: &a2
                    type: object
                    properties:
                      key:
                        type: string
                        description: Key of the taint; empty for every key, with the operator Exists.
                      operator:
                        type: string
                        description: Equal (the default) or Exists.
                      value:
                        type: string
                        description: Value of the taint, with the operator Equal.
                      effect:
                        type: string
                        description: NoSchedule, PreferNoSchedule or NoExecute; empty for every effect.
                      tolerationSeconds:
                        type: integer
                        format: int64
                        description: How long the Pod stays on a node with this taint; only with the effect NoExecute.
                    description: A taint of nodes that the Pods tolerate.
                  description: Taints that the controller tolerates.
                highAvailability:
                  type: boolean
                  description: Turn on keepConnections, noFailBack, avoidDeadNodes, fastEndpointRemoval and removeBackendEndpoints, except
                    those that are set to false.
                fastEndpointRemoval:
                  type: boolean
                  description: Mark the Pods behind load balancers as not ready as soon as their node is dead.
                endpointRemovalDelay:
                  type: string
                  description: "A node that is back within this time keeps its endpoints and its UDP flows. Empty: 4s with high
                    availability, and otherwise 0s."
                  pattern: ^([0-9]{1,6}(ms|s))?$
                removeBackendEndpoints:
                  type: boolean
                  description: Extend fastEndpointRemoval to the back ends of Ingresses, Gateway API routes and IngressRoutes.
                noFailBack:
                  type: boolean
                  description: A node keeps its layer 2 addresses when an equally good node returns or joins.
                keepConnections:
                  type: boolean
                  description: Keep TCP connections open when their address moves. Adds a DaemonSet with NET_ADMIN.
                returnPath:
                  type: boolean
                  description: Send replies to the router that the request came from. Uses the same DaemonSet.
                avoidDeadNodes:
                  type: boolean
                  description: Send no new connection to the Pods of a dead node. Uses the same DaemonSet.
                ping:
                  type: boolean
                  description: Load balancer addresses answer ping, and refuse unused ports. Uses the same DaemonSet.
                frrk8sConfig:
                  type: object
                  properties:
                    alwaysBlock:
                      type: array
                      items:
                        type: string
                      description: CIDRs that frr-k8s never accepts from neighbors.
                    namespace:
                      type: string
                      description: The namespace of a frr-k8s that runs already, with the backend frr-k8s-external.
                    secretPassthrough:
                      type: boolean
                      description: Name the Secret of a peer to an external frr-k8s, instead of copying its password.
                  description: Settings of frr-k8s.
                image:
                  type: string
                  description: Not used. The operator knows the images.
                imagePullSecrets:
                  type: array
                  items:
                    type: object
                    properties:
                      name:
                        type: string
                        description: Name of a Secret in MetalLB's namespace.
                    description: The login for a registry.
                    required:
                      - name
                  description: Secrets with which all Pods that the operator installs pull their images.
                loadBalancerClass:
                  type: string
                  description: "Handle only Services of this load balancer class; empty: only Services without one."
                  pattern: ^([a-z0-9A-Z]([-a-z0-9A-Z_./]*[a-z0-9A-Z])?)?$
                logLevel:
                  type: string
                  description: How much all components log; default info.
                  enum:
                    - all
                    - debug
                    - info
                    - warn
                    - error
                    - none
                nodeAgentResources:
                  type: object
                  description: Requests and limits of the node agent.
                  x-kubernetes-preserve-unknown-fields: true
                nodeSelector:
                  type: object
                  additionalProperties: *a1
                  description: Labels of the nodes that run a speaker.
                speakerConfig:
                  type: object
                  properties:
                    affinity:
                      type: object
                      description: Affinity of the Pods, in place of the default one.
                      x-kubernetes-preserve-unknown-fields: true
                    annotations:
                      type: object
                      additionalProperties: *a1
                      description: Further annotations of the Pods.
                    priorityClassName:
                      type: string
                      description: PriorityClass of the Pods.
                    resources:
                      type: object
                      description: Requests and limits of the container speaker.
                      x-kubernetes-preserve-unknown-fields: true
                    runtimeClassName:
                      type: string
                      description: RuntimeClass of the Pods.
                  description: How the Pods of the speaker run.
                speakerGratuitousARPInterval:
                  type: string
                  description: How often gratuitous ARP and NDP are repeated, such as 30s; default never.
                  pattern: ^(0|([0-9]+([.][0-9]+)?(ns|us|ms|s|m|h))*)$
                speakerTolerations:
                  type: array
                  items: *a2
                  description: Taints that the speakers tolerate, besides those of control plane nodes.
              description: What to install.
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
                  description: Available, Upgradeable, Progressing and Degraded.
                  x-kubernetes-list-type: map
                  x-kubernetes-list-map-keys:
                    - type
              description: State of the installation.
          description: An installation of MetalLB. Its name must be metallb.
      subresources:
        status: {}
