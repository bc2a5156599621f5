apiVersion: metallb.io/v1beta1
kind: MetalLB
metadata:
  creationTimestamp: '2027-01-05T11:43:12Z'
  generation: 1
  name: metallb
  namespace: metallb-system
  resourceVersion: '35'
  uid: e3758e02-19b0-4a32-a051-d31d3e4167fc
spec:
  loadBalancerClass: example.com/lan
  logLevel: debug
  nodeSelector:
    role: edge
status:
  conditions:
    - lastTransitionTime: '2027-01-05T11:43:13Z'
      message: 'Deployment controller: 0 of 2 Pods are up to date, 0 available; DaemonSet speaker: 0 of 0 Pods are up to date, 0 available'
      reason: RollingOut
      status: 'False'
      type: Available
    - lastTransitionTime: '2027-01-05T11:43:13Z'
      message: 'Deployment controller: 0 of 2 Pods are up to date, 0 available; DaemonSet speaker: 0 of 0 Pods are up to date, 0 available'
      reason: RollingOut
      status: 'False'
      type: Upgradeable
    - lastTransitionTime: '2027-01-05T11:43:13Z'
      message: 'Deployment controller: 0 of 2 Pods are up to date, 0 available; DaemonSet speaker: 0 of 0 Pods are up to date, 0 available'
      reason: RollingOut
      status: 'True'
      type: Progressing
    - lastTransitionTime: '2027-01-05T11:43:13Z'
      message: ''
      reason: AsExpected
      status: 'False'
      type: Degraded
