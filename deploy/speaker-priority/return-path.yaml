# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: return-path
  namespace: metallb-system
spec:
  template:
    spec:
      priorityClassName: metallb-system-speaker
      containers:
        - name: return-path
          resources:
            limits:
              memory: null
            requests:
              cpu: 25m
              memory: null
