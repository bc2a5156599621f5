# Written by tools/generate/manifests.ts from deploy/helm/metallb; change it there.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: controller
  namespace: metallb-system
spec:
  template:
    spec:
      priorityClassName: metallb-system-controller
      containers:
        - name: controller
          resources:
            limits:
              memory: null
            requests:
              cpu: 25m
              memory: null
