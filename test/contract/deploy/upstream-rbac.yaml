# The permissions of MetalLB's own manifests in native mode. permissions.test.ts checks that our daemons work with them.
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: 'metallb-system:controller' }
rules:
  - { apiGroups: [''], resources: [services, namespaces], verbs: [get, list, watch] }
  - { apiGroups: [''], resources: [nodes], verbs: [list] }
  - { apiGroups: [''], resources: [services/status], verbs: [update] }
  - { apiGroups: [''], resources: [events], verbs: [create, patch] }
  - apiGroups: [admissionregistration.k8s.io]
    resources: [validatingwebhookconfigurations]
    resourceNames: [metallb-webhook-configuration]
    verbs: [create, delete, get, list, patch, update, watch]
  - { apiGroups: [admissionregistration.k8s.io], resources: [validatingwebhookconfigurations], verbs: [list, watch] }
  - apiGroups: [apiextensions.k8s.io]
    resources: [customresourcedefinitions]
    resourceNames:
      - bfdprofiles.metallb.io
      - bgpadvertisements.metallb.io
      - bgppeers.metallb.io
      - ipaddresspools.metallb.io
      - l2advertisements.metallb.io
      - communities.metallb.io
      - configurationstates.metallb.io
    verbs: [create, delete, get, list, patch, update, watch]
  - { apiGroups: [apiextensions.k8s.io], resources: [customresourcedefinitions], verbs: [list, watch] }
  - apiGroups: [metallb.io]
    resources: [configurationstates]
    verbs: [create, delete, get, list, patch, update, watch]
  - { apiGroups: [metallb.io], resources: [configurationstates/status], verbs: [get, patch, update] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: ClusterRole
metadata: { name: 'metallb-system:speaker' }
rules:
  - apiGroups: [metallb.io]
    resources: [servicel2statuses, servicel2statuses/status, configurationstates, configurationstates/status]
    verbs: ['*']
  - { apiGroups: [''], resources: [services, endpoints, nodes, namespaces], verbs: [get, list, watch] }
  - { apiGroups: [discovery.k8s.io], resources: [endpointslices], verbs: [get, list, watch] }
  - { apiGroups: [''], resources: [events], verbs: [create, patch] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: pod-lister, namespace: metallb-system }
rules:
  - { apiGroups: [''], resources: [pods], verbs: [list, get] }
  - { apiGroups: [''], resources: [secrets, configmaps], verbs: [get, list, watch] }
  - apiGroups: [metallb.io]
    resources: [bfdprofiles, bgppeers, l2advertisements, bgpadvertisements, ipaddresspools, communities]
    verbs: [get, list, watch]
  - { apiGroups: [metallb.io], resources: [servicebgpstatuses, servicebgpstatuses/status], verbs: ['*'] }
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: { name: controller, namespace: metallb-system }
rules:
  - { apiGroups: [''], resources: [secrets], verbs: [create, delete, get, list, patch, update, watch] }
  - { apiGroups: [''], resources: [secrets], resourceNames: [memberlist], verbs: [list] }
  - { apiGroups: [apps], resources: [deployments], resourceNames: [controller], verbs: [get] }
  - { apiGroups: [metallb.io], resources: [bgppeers], verbs: [get, list] }
  - apiGroups: [metallb.io]
    resources: [bfdprofiles, ipaddresspools, bgpadvertisements, l2advertisements, communities]
    verbs: [get, list, watch]
  - { apiGroups: [metallb.io], resources: [ipaddresspools/status], verbs: [update] }
