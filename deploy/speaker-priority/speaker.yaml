# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: apps/v1
kind: DaemonSet
metadata:
  name: speaker
  namespace: metallb-system
spec:
  template:
    spec:
      priorityClassName: metallb-system-speaker
      containers:
        - name: speaker
          resources:
            limits:
              memory: null
            requests:
              cpu: 100m
              memory: null
