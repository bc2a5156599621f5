apiVersion: metallb.io/v1beta1
kind: ConfigurationState
metadata:
  annotations:
    metallb.io/certificate-sha256: 51:9C:52:F0:22:F4:2B:27:B7:9F:06:32:4C:85:37:C3:61:F2:E0:42:3F:8A:9E:4F:80:21:0A:6C:38:54:FC:72
    metallb.io/unreachable-nodes: '{"node3":1799149225164}'
  creationTimestamp: '2027-01-05T11:40:10Z'
  generation: 1
  labels:
    metallb.io/component-type: speaker
    metallb.io/node-name: node1
  managedFields:
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:metadata:
          f:annotations:
            f:metallb.io/certificate-sha256: {}
            f:metallb.io/unreachable-nodes: {}
          f:labels:
            f:metallb.io/component-type: {}
            f:metallb.io/node-name: {}
          f:ownerReferences:
            k:{"uid":"dded7523-f8fa-4420-807a-ec2eaf0b9c60"}:
              '.': {}
              f:apiVersion: {}
              f:kind: {}
              f:name: {}
              f:uid: {}
      manager: metallb-speaker
      operation: Update
      time: '2027-01-05T11:40:25Z'
    - apiVersion: metallb.io/v1beta1
      fieldsType: FieldsV1
      fieldsV1:
        f:status:
          f:conditions:
            k:{"type":"configReconcilerValid"}:
              '.': {}
              f:lastTransitionTime: {}
              f:message: {}
              f:reason: {}
              f:status: {}
              f:type: {}
          f:errorSummary: {}
          f:result: {}
      manager: configReconciler
      operation: Apply
      subresource: status
      time: '2027-01-05T11:40:10Z'
  name: speaker-node1
  namespace: metallb-system
  ownerReferences:
    - apiVersion: v1
      kind: Pod
      name: speaker-node1
      uid: dded7523-f8fa-4420-807a-ec2eaf0b9c60
  resourceVersion: '95'
  uid: ae7fdf71-9696-48f5-aedf-3fcbfa540a9c
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:40:10Z'
      message: ''
      reason: Reconciled
      status: 'True'
      type: configReconcilerValid
  errorSummary: ''
  result: Valid
