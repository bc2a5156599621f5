apiVersion: v1
kind: Namespace
metadata: { name: team-a }
---
apiVersion: v1
kind: Namespace
metadata:
  name: team-b-shop
  labels: { example.com/team: b }
